-- DEV-01: no scenario could give a device another name: what was to be changed was taken for a second key.
local c = cluster "three-nodes"
local m = mark()
c:administer "change phone SEP000000000001 --name SEP0000000000AA"
expect(c:phone "SEP0000000000AA", "StationRegisterAck", from(m), clause "DEV-01")
