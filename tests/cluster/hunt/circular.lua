admin "change linegroup first --distributealgorithm circular"
serves("SEP1", "SEPA")
serves("SEP2", "SEPB")
serves("SEP3", "SEPC")
serves("SEP1", "SEPB")
visits "SEP2 SEP3 SEP1 SEP4 SEPNA"

-- Simultaneous calls from different nodes go to different members.
app:call("SEPA", "7000")
act(app, "call", "SEPB", "7000")
rings "SEP2 SEP3"
hang_up "SEPA"
hang_up "SEPB"

-- The position moves with the hunt list, and back.
serves("SEP1", "SEPA")
c:kill("ccm3", "callmanager")
advance "1s"
serves("SEP2", "SEPB")
c:start("ccm3", "callmanager")
c:kill("ccm4", "callmanager")
serves("SEP3", "SEPA")
