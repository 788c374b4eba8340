-- A softphone opens its line when its port leaves for a better CallManager, and is refused: it opens the line again there.
local c   = cluster("softphones", { races = true }) -- which requests meet a moving port
local ada = c:app "ada"

expect(ada, "LineInService")
c:kill "app:ada"
c:cut("ccm1:ctimanager", "ccm1:callmanager")
c:slow("ccm1:ctimanager", "ccm2:callmanager", "300ms")
settle "5s"
local m = mark()
c:at("ccm1:ctimanager", "CtiLineOpenLineReq", "heal ccm1:ctimanager ccm1:callmanager", { moment = "after_sent" })
c:start "app:ada"
expect(ada, "LineInService", { node = "ccm1" }, within "15s", from(m), clause "APP-08 CTF-10")
