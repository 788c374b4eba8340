-- Users call while nodes go down and come up again: what goes on beside what is said with parallel, every, on and
-- with_down.

strict(false) -- Eve cannot go off hook at the moment when her phone moves
local c    = cluster("three-nodes", { races = true }) -- whether Eve is off hook when her phone can return
local anna = c:phone "SEP000000000002" -- 1002
local ben  = c:phone "SEP000000000003" -- 1003
local eve  = c:phone "SEP000000000004" -- 1004
local ivr  = c:app("ivr", { ctimanagers = { "ccm1", "ccm2" } })
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000", node = "ccm1" })

say "The application redirects every call to 1003 in the background."
local redirected = 0
local service = on(ivr, "NewCall", { device = "CTIRP_5000" }, function(call)
	redirected = redirected + 1
	ivr:redirect(call.device, "1003")
end)

say "Anna calls it and Ben answers, while ccm3, which none of them uses, fails."
parallel {
	anna = function()
		local m = mark()
		anna:call "5000"
		expect(anna, "StationCallState", { state = "Connected" }, from(m), clause "RTP-05")
		advance "1s"
		anna:hangup()
	end,
	ben = function()
		local rings = expect(ben, "StationCallState", { state = "RingIn" })
		ben:answer()
		local talks = expect(ben, "StationCallState", { state = "Connected" }, after(rings), within "5s", clause "CAL-01")
		expect(ben, "StationCallState", { state = "OnHook" }, after(talks), within "10s", clause "CAL-01")
	end,
	fault = function()
		expect(ben, "StationCallState", { state = "RingIn" })
		with_down("ccm3", function()
			expect(c, "SDLLinkOOS", { NodeID = "ccm1" }, clause "CMF-12")
		end)
	end,
}
assert(redirected == 1, "redirected " .. redirected .. " times")
service:stop()

say "Eve goes off hook every half second while the first node of the group is down."
local m = mark()
do
	local beat <close> = every("500ms", function()
		eve:offhook()
		advance "100ms"
		eve:hangup()
	end)
	with_down("ccm1:callmanager", function()
		expect(ivr, sequence {
			{ "DeviceOutOfService", device = "CTIRP_5000", cause = "CALLMANAGER_FAILURE" },
			{ "DeviceInService",    device = "CTIRP_5000", node = "ccm2" },
		}, from(m), clause "CMF-06")
		advance "2s"
	end)
	expect(ivr, "DeviceInService", { device = "CTIRP_5000", node = "ccm1" }, from(m), clause "CMF-07")
end
settle "60s"
