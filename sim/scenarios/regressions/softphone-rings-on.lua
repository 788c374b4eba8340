-- RTP-09: a softphone with a port of its own rings until its user answers. It did not accept calls, and CallManager took each away
-- when the New Call Accept Timer ran out, after four seconds.
local c    = cluster "softphones"
local ada  = c:app "ada"
local cleo = c:phone "SEP000000000003"

expect(ada, "LineInService")
local m = mark()
cleo:call "6001"
expect(cleo, "StationCallState", { state = "RingOut" }, from(m), clause "APP-02 RTP-09")
never(ada, "CallClosed", within(scaled "8s"), from(m), clause "APP-02 RTP-09")
ada:answer()
expect(ada, "Shown", { text = "connected with 1003" }, from(m), clause "APP-02")
