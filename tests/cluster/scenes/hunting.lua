-- Simultaneous calls to hunt lists, and a shared line in a line group. See library.lua.
--
--   7001  circular over 1011, 1012 and 1013, at ccm1
--   7002  longest idle of 1011 and 1012
--   7003  1013; then 1091, which stops the hunt if it does not answer; then 1011 and 1014 at once
--
-- Two phones share 1014. A member rings for 500 ms. The callers a and b are at the nodes A and B.
local a, b, A

local function setup(v)
	start_cluster {
		phones = {
			{ "SEP000000001011", dn = "1011", pool = ccm1.pool },
			{ "SEP000000001012", dn = "1012", pool = ccm1.pool },
			{ "SEP000000001013", dn = "1013", pool = ccm1.pool },
			{ "SEP000000001014", dn = "1014", pool = ccm1.pool },
			{ "SEP000000001091", dn = "1091", pool = ccm1.pool, busy_trigger = 1, cfb = "1012" },
			{ "SEP000000001015", dn = "1014", pool = ccm2.pool },
		},
		line_groups = {
			{ "lg1", members = { "1011", "1012", "1013" }, algorithm = "circular", rna_timeout = 5 },
			{ "lg2", members = { "1011", "1012" }, algorithm = "longest_idle" },
			{ "lg3", members = { "1013" }, rna_timeout = 5 },
			{ "lg4", members = { "1091" }, algorithm = "longest_idle", no_answer = "stop" },
			{ "lg5", members = { "1011", "1014" }, algorithm = "broadcast" },
		},
		hunt_lists = {
			{ "hl1", group = ccm1.pool, line_groups = { "lg1" } },
			{ "hl2", group = "all", line_groups = { "lg2" } },
			{ "hl3", group = "all", line_groups = { "lg3", "lg4", "lg5" } },
		},
		hunt_pilots = { { "7001", hunt_list = "hl1" }, { "7002", hunt_list = "hl2" }, { "7003", hunt_list = "hl3" } },
	}
	A = v.a
	a, b = phone(v.a.dn), phone(v.b.dn)
	advance "1s"
end

local function member_refuses(cause)
	return signal("CcSetupRej", { process = "HuntListCdrc", cause = cause })
end

subject {
	setup = setup,
	pause = 100,
	pause_in_check = 100,
	calls = true,
	always = { no(member_refuses()) },
	variants = {
		{ name = "a at the lists' node", a = ccm1, b = ccm2 },
		{ name = "b at the lists' node", a = ccm2, b = ccm1 },
		{ name = "three nodes", a = ccm3, b = ccm2 },
	},
}

scene("Each call goes on from its own member, and a node that was cut off does not set the position back",
	"HNT-03 HNT-10", function()
	for _ = 1, 2 do
		check(function()
			a:call "7001"
			b:call "7001"
			advance "400ms"
			a:hangup()
			b:hangup()
		end, {
			rings("1011", { at = 0 }), rings("1012", { at = 500 }),
			rings("1012", { at = 100 }), rings("1013", { at = 600 }),
		})
		check(function()
			lose_link("ccm1", "ccm2")
			phone(ccm1.dn):call "7001"
			phone(ccm1.dn):hangup()
		end, { rings "1011" })
		check(function()
			c:heal("ccm1", "ccm2")
			advance "2s"
			a:call "7001"
			advance "500ms"
			a:hangup()
		end, { rings "1012", rings "1013" })
	end
end)

scene("Simultaneous calls are offered to different idle members, so that none refuses", "HNT-04", function()
	for _ = 1, 2 do
		check(function()
			a:call "7002"
			b:call "7002"
			a:hangup()
			b:hangup()
		end, { rings "1011", rings "1012" })
	end
end)

-- What the device of a line is told about its call.
local function told(dn, f)
	return among_others(signal("CcCallInd", { call = { dn = dn, state = f.state, called = f.called }, taken = f.taken }))
end

scene("An earlier group's outcome selects no option, and only the answered line is in use elsewhere",
	"HNT-05 HNT-06", function()
	check(function()
		phone("1091"):offhook()
		a:call "7003"
		inspect(A.callmanager, "HuntListCdrc")
	end, {
		rings "1013",
		told(A.dn, { state = "RINGBACK", called = "7003", taken = ABSENT }),
		process("HuntListCdrc", { label = "hl3", state = "ringing", about = "" }),
	})
	check(function()
		advance "500ms"
		phone("1014"):answer()
	end, {
		member_refuses "USERBUSY",
		rings "1011", rings "1014", rings "1014",
		told(A.dn, { state = "CONNECTED", called = "1014", taken = ABSENT }),
		told("1014", { state = "IDLE", taken = true }),
		told("1011", { state = "IDLE", taken = ABSENT }),
	})
	check(function()
		a:hangup()
		phone("1091"):hangup()
	end, {})
end)
