-- Single calls on SIP trunks, and the status of trunks. See library.lua.
--
-- trunk1 and trunk2 share an address, and run on the node `host`. `remote` is another node. The phones
-- a and b are at the nodes A and B.
--
--   3XXX  trunk1                    4XXX  trunk1, then the gateways gw1 and gw2
--   5XXX  trunk2                    18!   the gateways in turn, for callers in the trunks' pool
--   1091  a phone that forwards     19XX  gw1, for the calling search space of trunk1
--
-- trunk1 puts a 1 before the called number of an incoming call, and trunk2 takes the last four digits.
local trunk1, trunk2, a, b, forwarder
local host, remote, A, B

local LONGEST = ("1234567890"):rep(5) -- number that a node accepts

local function set_ping(on)
	c:administer("change sipprofile trunk2 --ping " .. (on and "t" or "f"))
end

local function change(trunk, options)
	c:administer("change siptrunk " .. trunk .. " " .. options)
end

local function setup(v)
	host, remote, A, B = v.host, v.remote, v.a, v.b
	start_cluster {
		groups = { trunks = { host.name } },
		phones = {
			{ "SEP000000001091", dn = "1091", pool = ccm1.pool, busy_trigger = 1, ring = 3,
			  cfb = "3001", cfna = "3002", cfna_int = "3003" },
		},
		partitions = { "in" },
		search_spaces = { ["in"] = { "in" } },
		sip_trunks = {
			{ "trunk1", destinations = { "127.c.0.71" }, pool = "trunks", transport = v.transport,
			  prefix = "1", css = "in" },
			{ "trunk2", destinations = { "127.c.0.71:5070" }, pool = "trunks", transport = "udp",
			  significant_digits = 4, ping = true, ping_up = 10, ping_down = 25, ping_retry_ms = 100,
			  ping_retries = 2 },
		},
		gateways = { { "gw1", protocol = "H.323", pool = "all" }, { "gw2", protocol = "MGCP", pool = "all" } },
		route_groups = { { "rg1", trunks = { "trunk1" } }, { "rg2", trunks = { "gw1", "gw2" } } },
		local_route_groups = { { "rg3" } },
		pool_route_groups = { { "trunks", local_group = "rg3", route_group = "rg2" } },
		route_lists = {
			{ "rl1", route_groups = { "rg1", "rg2" }, group = "all" },
			{ "rl2", route_groups = { "rg3" }, group = "all" },
		},
		route_patterns = {
			{ "3XXX", trunk = "trunk1" },
			{ "4XXX", route_list = "rl1" },
			{ "5XXX", trunk = "trunk2" },
			{ "18!", route_list = "rl2", partition = "in" },
			{ "19XX", gateway = "gw1", partition = "in" },
		},
		parameters = { ["SIP Expires Timer"] = 60000 },
	}
	set_ping(false)
	trunk1 = outside("trunk1", v.far_end)
	trunk2 = outside("trunk2", v.far_end)
	a, b, forwarder = phone(A.dn), phone(B.dn), phone "1091"
	advance "1s"
end

-- A call ends at the far end of a trunk, with that failure status or without one.
local function ended(status)
	return signal("OutsideCall", { state = "Ended", status = status or ABSENT })
end

local function ping(at)
	return signal("SipWireRequest", { at = at, message = { method = "WIRE_OPTIONS", max_forwards = 0 } })
end

-- The first attempt of a call goes out through trunk1.
local function to_trunk1(f)
	f = f or {}
	f.attempt, f.node, f.destination = 1, host, "127.1.0.71:5060"
	return invite(f)
end

-- What the device of a line is told about its call.
local function told(dn, call)
	call.dn = dn
	return among_others(signal("CcCallInd", { call = call }))
end

local in_each_check = {
	no(signal "OutsideCall"),
	no(alarm "SIPTrunkOOS"),
	maybe(signal("SipWireRequest", { message = { method = "WIRE_INVITE" } })),
	maybe(signal("CcSetupReq", { process = "SIPD", called = pattern "[34]*" })), -- none for trunk2
	maybe(sip_alarm("SIPStarted", {})),
	maybe(process("FarEnd", { label = "test_call" })),
	maybe(process("SIPD", { about = starting "service unknown;ping off;" })),
}
for _, state in ipairs { "Calling", "RingOut", "RingIn", "Connected", "Hold", "RemoteHold" } do
	table.insert(in_each_check, maybe(signal("OutsideCall", { state = state })))
end

subject {
	setup = setup,
	pause = 100,
	pause_in_check = 100,
	calls = true,
	always = in_each_check,
	variants = {
		{ name = "a at the trunks' node", host = ccm1, remote = ccm2, a = ccm1, b = ccm2,
		  transport = "udp", far_end = { transport = "udp", offer = "early" } },
		{ name = "b at the trunks' node", host = ccm2, remote = ccm3, a = ccm3, b = ccm2,
		  transport = "tcp", far_end = { transport = "tcp", offer = "delayed" } },
		{ name = "three nodes, UDP trunk", host = ccm3, remote = ccm1, a = ccm1, b = ccm2,
		  transport = "udp", far_end = { transport = "tcp", offer = "early" } },
		{ name = "three nodes, TCP trunk", host = ccm1, remote = ccm2, a = ccm2, b = ccm3,
		  transport = "tcp", far_end = { transport = "udp", offer = "delayed" } },
	},
}

-- What the far end of trunk1 dials to reach the phone of a node.
local function short(at_node)
	return at_node.dn:sub(2)
end

local function inspect_host(name)
	inspect(host.callmanager, name)
end

-- Incoming calls -----------------------------------------------------------------------------------

scene("A trunk counts its calls in both directions", "TRK-07", function()
	local function counters(values)
		local list = {}
		for name, value in pairs(values) do
			list[#list + 1] = counter("trunk1", name, value)
		end
		return list
	end
	check(function()
		a:call "3000"
		a:hangup()
		trunk1:call(short(A))
		inspect_host "trunk1"
	end, { to_trunk1(), ended(), rings(A.dn), counters { CallsAttempted = 2, CallsInProgress = 1 } })
	check(function()
		a:answer()
		a:hold()
		inspect_host "trunk1"
	end, counters { CallsAttempted = 2, CallsInProgress = 1, CallsActive = 1 })
	check(function()
		trunk1:hangup()
		inspect_host "trunk1"
	end, { ended(), counters { CallsAttempted = 2, CallsCompleted = 1 } })

	-- Neither a replacement nor a refused call counts.
	check(function()
		a:call "3000"
		trunk1:answer()
		trunk1:send_invite "1?Replaces"
		a:hangup()
		trunk1:call(LONGEST)
	end, { to_trunk1(), ended(), ended(), ended(484) })
	check(function()
		advance "1s"
		inspect_host "trunk1"
	end, counters { CallsAttempted = 3, CallsCompleted = 2 })
end)

local callers = {
	{ headers = "From: Zoë", number = "5550100", name = "Zoë" },
	{ headers = "From: " .. LONGEST:rep(2), number = "5550100", name = LONGEST:rep(2):sub(1, 63) },
	{ headers = "From: Ann&Remote-Party-ID: <sip:+1-555.0102;x=y@h>", number = "+15550102", name = "Ann" },
	{ headers = "P-Asserted-Identity: Bo <sip:a!b@h>&Remote-Party-ID: Cy <sip:2@h>", number = "a_b", name = "Bo" },
	{ headers = "From: Ann&Privacy: id", number = "anonymous", name = "Anonymous" },
	{ headers = "Remote-Party-ID: Cy <sip:5550100@h>;privacy=uri", number = "anonymous", name = "Cy" },
	{ headers = "Remote-Party-ID: Cy <sip:5550102@h>;privacy=name", number = "5550102", name = "Anonymous" },
}

local diversions = {
	{ headers = "", reason = "NORMAL", last = "" },
	{ headers = "&Diversion: <sip:61@h>;x=no-answer;reason=user-busy",
	  reason = "FORWARDBUSY", original = "61", last = "61" },
	{ headers = "&Diversion: <sip:61@h>;reason=no-answer,<sip:62@h>",
	  reason = "FORWARDNOANSWER", original = "62", last = "61" },
	{ headers = "&Diversion: <sip:61@h>;privacy=full,<sip:62@h>",
	  reason = "FORWARDALL", original = "62", last = "anonymous" },
}

local function presented(trunk, dn, caller, diversion)
	local OUTSIDE_PARTY = 1
	return {
		rings(dn),
		told(dn, {
			state = "ACCEPTED",
			calling = caller.number,
			calling_party = { name = caller.name },
			reason = diversion.reason,
			original_called = diversion.original or dn,
			original_called_party = { kind = diversion.original and OUTSIDE_PARTY or ABSENT },
			last_redirecting = diversion.last,
		}),
		among_others(signal("CcCallInd", {
			process = "SIPCdpc",
			call = { device = trunk, calling = caller.number, calling_party = { name = caller.name } },
		})),
	}
end

scene("An incoming call shows the caller and the diversions of its headers", "TRK-03", function()
	for i, caller in ipairs(callers) do
		local one, another = diversions[i % 4 + 1], diversions[(i + 1) % 4 + 1]
		check(function() trunk1:send_invite(short(A) .. "?" .. caller.headers .. one.headers) end,
			presented("trunk1", A.dn, caller, one))
		check(function()
			a:answer()
			inspect_host "SIPCdpc"
		end, {
			process("SIPCdpc", { label = "trunk1",
				about = text(containing " CONNECTED ", " " .. A.dn .. ";gci " .. host.number .. "/", POSITIVE) }),
		})
		check(function() a:hangup() end, { ended() })

		check(function() trunk2:send_invite("77-" .. B.dn .. "?" .. caller.headers .. another.headers) end,
			presented("trunk2", B.dn, caller, another))
		check(function()
			trunk2:hangup()
			inspect_host "SIPCdpc"
		end, { ended() })
	end
end)

scene("A withheld number is also withheld where it is the diverting party", "TRK-03", function()
	check(function()
		trunk1:send_invite(short(A) .. "?Privacy: id&Diversion: <sip:5550100@h>")
		trunk1:hangup()
	end, { rings(A.dn, { calling = "anonymous", original_called = "anonymous" }), ended() })
end)

scene("A number that is too long or unknown, and a call without hops, are refused", "TRK-03 TRK-06", function()
	check(function()
		trunk1:call(LONGEST)
		trunk2:send_invite(LONGEST .. "0")
	end, { ended(484), ended(484) })
	check(function()
		trunk1:send_invite "x"
		trunk1:call "777"
	end, { ended(404), ended(404) })
	check(function() trunk1:send_invite(short(A) .. "?Max-Forwards: 0") end, { ended(483) })
end)

scene("An incoming call uses the trunk's local route group, and loses a hop when it goes out",
	"RTE-08 TRK-06", function()
	check(function()
		trunk1:call "800"
		trunk1:hangup()
	end, { gateway_call { attempt = 1, node = host, from = "5550100", to = "1800" }, ended() })
	check(function()
		trunk1:send_invite "091?Max-Forwards: 5"
		advance "300ms"
		trunk1:hangup()
	end, { rings "1091", to_trunk1 { to = "3002", hops = 4 }, ended(), ended() })
end)

scene("An overloaded node refuses an incoming call with 503", "OVL-02", function()
	check(function()
		c:overload(host.name)
		advance "1s"
		trunk1:call(short(A))
	end, { ended(503), among_others(signal("SipFailure", { status = 503, cause = "SWITCHINGEQUIPMENTCONGESTION" })) })
	check(function()
		c:relieve(host.name)
		advance "2s"
		inspect_host "SIPCdpc"
	end, {})
end)

-- Outgoing calls -----------------------------------------------------------------------------------

scene("A forwarded call names the diverting line and the reason", "RTE-01", function()
	check(function()
		a:call "1091"
		advance "300ms"
	end, { rings "1091", to_trunk1 { to = "3003", diverted_by = "1091", diversion = "reason=no-answer" } })
	check(function()
		a:hangup()
		forwarder:offhook()
		a:call "1091"
	end, { ended(), to_trunk1 { to = "3001", diverted_by = "1091", diversion = "reason=user-busy" } })
	check(function()
		a:hangup()
		forwarder:hangup()
	end, { ended() })
end)

scene("A call that gets only 100 is canceled in time, unless it has ended or rings", "RTE-04", function()
	check(function()
		trunk1:respond "trying"
		a:call "3000"
		advance "6s"
	end, {
		to_trunk1(),
		among_others(signal("SipCancel", { at = 6100, cause = "RECOVERYONTIMEREXPIRY" })),
		ended(),
		fails(A.dn, { cause = 102 }),
	})
	check(function()
		a:hangup()
		a:call "4000"
		inspect_host "SIPCdpc"
	end, {
		to_trunk1(),
		process("SIPCdpc", { about = text(containing " OFFERING ", "gci " .. A.number .. "/", POSITIVE) }),
	})
	check(function()
		a:hangup()
		advance "6200ms"
	end, { ended() })
	check(function()
		trunk1:respond "ring"
		a:call "4000"
		advance "6200ms"
	end, { to_trunk1() })
	check(function() a:hangup() end, { ended() })
end)

local function transfer_b_to_the_route_list()
	b:call(A.dn)
	a:answer()
	a:transfer "4000"
	a:transfer()
end

scene("After a transfer and a refusal, the rest of a route starts at the new caller's node", "RTE-03 RTE-04", function()
	local call = " ACCEPTED 4000 " .. B.dn .. ";"
	check(function()
		transfer_b_to_the_route_list()
		inspect_host "SIPCdpc"
	end, { rings(A.dn), to_trunk1(), process("SIPCdpc", { about = containing(call .. "gci " .. B.number .. "/") }) })
	check(function()
		trunk1:reject "503"
		advance "10ms"
		inspect(B.callmanager, "GatewayCdpc")
	end, {
		ended(503),
		gateway_call { attempt = 1, node = B },
		process("GatewayCdpc", { label = either("gw1", "gw2"), about = containing(call) }),
	})
	check(function() b:hangup() end, { told("4000", { state = "IDLE", calling = B.dn }) })
end)

scene("After a transfer and a timeout, the rest of a route starts at the new caller's node", "RTE-03 RTE-04", function()
	check(function()
		trunk1:respond "trying"
		transfer_b_to_the_route_list()
		advance "6s"
	end, { rings(A.dn), to_trunk1(), ended(), gateway_call { attempt = 2, node = B, from = B.dn, to = "4000" } })
	check(function() b:hangup() end, {})
end)

-- The host freezes when it has asked for the dial plan after a change.
local function freeze_while_loading()
	freeze_at(host.callmanager, "CcParkLoadReq")
end

scene("A call that is queued behind the renaming of its trunk fails", "TRK-01 RTE-06", function()
	check(function()
		c:cut(remote.callmanager, host.callmanager) -- a cut of the nodes would stop replication
		freeze_at(host.callmanager, "DaLoadReq")
		phone(remote.dn):call "3000"
		change("trunk1", "--name x")
	end, {})
	check(function()
		c:heal(remote.callmanager, host.callmanager)
		freeze_while_loading()
		thaw_batch(host.callmanager)
		thaw_batch(host.callmanager)
	end, { sip_alarm("SIPStopped", { node = host, trunk = "trunk1" }), fails(remote.dn, { cause = 41 }) })
	check(function()
		phone(remote.dn):hangup()
		change("x", "--name trunk1")
	end, { sip_alarm("SIPStopped", { node = host, trunk = "x" }) })
end)

local function trunk2_goes_down(at)
	return { alarm("SIPTrunkOOS", { at = at }), sip_alarm("SIPTrunkOOS", { trunk = "trunk2", peers = ANY }) }
end

scene("A trunk that is down stays so across a change, and refuses a transfer", "TRK-04 TRK-07", function()
	local pings = maybe(ping())
	check(function()
		trunk2:respond "503"
		set_ping(true)
		advance "300ms"
	end, { trunk2_goes_down(), pings })
	check(function()
		freeze_while_loading()
		change("trunk1", "--prefix 2")
		phone(remote.dn):call "5000"
		thaw_batch(host.callmanager)
	end, { fails(remote.dn, { cause = 41 }), pings })
	check(function()
		phone(remote.dn):hangup()
		a:call "3000"
		trunk1:answer()
		trunk1:blind_transfer "5000"
	end, { to_trunk1(), among_others(signal("SipNotify", { status = 503 })), pings })

	-- The route of the failed transfer does not apply to the next one.
	check(function()
		forwarder:offhook()
		trunk1:blind_transfer "1091"
	end, { to_trunk1 { to = "3001" }, ended(), pings })
	check(function()
		a:hangup()
		forwarder:hangup()
		set_ping(false)
		trunk2:respond "ring"
		change("trunk1", "--prefix 1")
	end, { ended(), pings })
end)

scene("Simultaneous calls take turns in a circular route group, and test calls end by themselves", "RTE-02", function()
	check(function()
		c:freeze(host.callmanager)
		c:test_call(host.name, "1800", { css = "in", pool = "trunks" })
		c:test_call(host.name, "1800", { css = "in", pool = "trunks" })
	end, {})
	check(function()
		thaw_batch(host.callmanager)
		advance "10ms"
		inspect_host "GatewayCdpc"
		if host ~= ccm1 then inspect(ccm1.callmanager, "GatewayCdpc") end -- gw2 is registered there
	end, {
		gateway_call { attempt = 1, from = "anonymous", to = "1800" },
		gateway_call { attempt = 2, from = "anonymous", to = "1800" },
		process("GatewayCdpc", { label = "gw1" }),
		process("GatewayCdpc", { label = "gw2" }),
	})
	check(function()
		c:test_call(host.name, "1091")
		advance "1s"
		inspect_host "FarEnd"
	end, { rings "1091", to_trunk1 { from = "anonymous", to = "3002" }, ended() })
end)

-- During a call ------------------------------------------------------------------------------------

local function a_talks_to_trunk1()
	a:call "3000"
	trunk1:answer()
end

scene("The far end replaces a call once, and transfers it after a consultation", "TRK-07", function()
	check(a_talks_to_trunk1, { to_trunk1(), told("3000", { state = "CONNECTED", calling = A.dn }) })
	check(function() trunk1:send_invite "1?Replaces" end,
		{ ended(), signal("OutsideCall", { state = "Connected", status = ABSENT }) })
	check(function()
		trunk1:send_invite "1?Replaces"
		trunk1:transfer(short(B))
		b:answer()
	end, { ended(603), rings(B.dn) })
	check(function() trunk1:transfer() end, { ended(), ended(), told(B.dn, { state = "CONNECTED", calling = A.dn }) })
	check(function()
		a:hangup()
		trunk1:send_invite "1?Replaces: x;to-tag=y;from-tag=z"
		inspect_host "SIPCdpc"
	end, { ended(481), process("SIPCdpc", { label = "trunk1", state = "ended", about = "" }) })
	check(function()
		advance "1s"
		inspect_host "SIPCdpc"
	end, {})
end)

scene("A transfer fails if its consultation has just ended", "TRK-07", function()
	check(function()
		a_talks_to_trunk1()
		trunk1:transfer(short(B))
		b:answer()
	end, { to_trunk1(), rings(B.dn) })
	check(function()
		c:cut(host.name, "outside", { one_way = true })
		b:hangup()
		trunk1:transfer()
		c:heal(host.name, "outside")
		advance "2s"
	end, { ended(), among_others(signal("SipNotify", { status = 481 })) })
	check(function() a:hangup() end, { ended() })
end)

scene("A replacement that crosses the end of its call ends too", "TRK-07", function()
	check(function()
		a_talks_to_trunk1()
		c:freeze(host.callmanager)
		a:hangup()
	end, { to_trunk1() })
	check(function()
		trunk1:send_invite "1?Replaces"
		thaw_batch(host.callmanager)
		advance "1s"
	end, { ended(ANY), ended(ANY) })
end)

scene("A blind transfer by the far end uses the trunk's calling search space", "TRK-07", function()
	check(function()
		a_talks_to_trunk1()
		trunk1:blind_transfer "1900"
		a:hangup()
	end, { to_trunk1(), gateway_call { attempt = 2, node = A, from = A.dn, to = "1900" }, ended() })
end)

scene("A call outlives its trunk, and keeps the SIP port open until it ends", "TRK-01", function()
	check(function()
		a_talks_to_trunk1()
		c:set_group("trunks", remote.name)
	end, {
		to_trunk1(),
		sip_alarm("SIPStopped", { node = host, trunk = "trunk1" }),
		sip_alarm("SIPStopped", { node = host, trunk = "trunk2" }),
		sip_alarm("SIPStarted", { node = remote, trunk = "trunk1" }),
	})
	check(function()
		a:hangup()
		inspect_host "SIPRegistrar"
	end, { ended(), process("SIPRegistrar", { state = "closed" }) })
	check(function() c:set_group("trunks", host.name) end, {
		sip_alarm("SIPStopped", { node = remote, trunk = "trunk1" }),
		sip_alarm("SIPStopped", { node = remote, trunk = "trunk2" }),
	})
end)

scene("A reset drops a trunk's calls, whether they are connected, held or ringing", "TRK-01", function()
	local stopped = sip_alarm("SIPStopped", { node = host, trunk = "trunk1" })
	local function reset(restart)
		c:reset { trunk = "trunk1", restart = restart }
		advance "2s"
	end
	check(function()
		a_talks_to_trunk1()
		reset(false)
	end, { to_trunk1(), stopped, ended(), fails(A.dn, { cause = 41 }) })
	check(function()
		a_talks_to_trunk1()
		a:hold()
		reset(true)
	end, { to_trunk1(), stopped, ended(), fails(A.dn, { cause = 41 }) })
	check(function()
		trunk1:call(short(B))
		reset(false)
	end, { rings(B.dn), stopped, ended(503), fails("5550100", { cause = 41 }) })
	check(function()
		a:call "3000"
		reset(false)
		a:hangup()
	end, { to_trunk1(), stopped, ended(), fails(A.dn, { cause = 41 }) })
end)

-- Status -------------------------------------------------------------------------------------------

local function service(state, reason)
	return process("SIPD", { about = containing("service " .. state .. ";", reason) })
end

scene("Pings keep their intervals, and the status says why a destination is down", "TRK-04 TRK-05", function()
	local start = mark()
	check(function()
		set_ping(true)
		advance "1100ms"
		inspect_host "SIPD"
	end, { ping(), ping(either(1000, 1100)), sip_alarm("SIPTrunkISV", {}), service "full" })
	check(function()
		trunk2:unplug()
		advance "1600ms"
		inspect_host "SIPD"
	end, { trunk2_goes_down(either(1500, 1600)), service("none", " no response;") })

	-- Another reason does not change the time since which the destination is down.
	local went_down = expect(c.actor, "SIPTrunkOOS", from(start), within "1ms")
	check(function()
		trunk2:plug()
		trunk2:respond "503"
		advance "2300ms"
		inspect_host "SIPD"
	end, { ping(either(2300, 2400)), service("none", " down " .. went_down.at .. " responds with 503;") })
	check(function()
		trunk2:unplug()
		change("trunk2", "--transport tcp")
		inspect_host "SIPD"
	end, { trunk2_goes_down(), service("none", " no connection;") })
	check(function()
		set_ping(false)
		trunk2:plug()
		trunk2:respond "ring"
		change("trunk2", "--transport udp")
	end, {})
end)

scene("A destination whose name is not resolved is down, and calls skip it", "TRK-05", function()
	check(function()
		change("trunk1", "--destinations a.invalid,127.c.0.71")
		inspect_host "SIPD"
	end, {
		sip_alarm("SIPTrunkPartiallyISV", { trunk = "trunk1", peers = ending "127.1.0.71:5060 local=2, a.invalid:5060" }),
		service("partial", " not resolved"),
	})
	check(function() change("trunk1", "--destinations b.invalid,127.1.0.71") end,
		{ sip_alarm("SIPTrunkPartiallyISV", { trunk = "trunk1", peers = ending " b.invalid:5060" }) })
	check(function()
		a:call "3000"
		a:hangup()
		change("trunk1", "--destinations 127.c.0.71")
	end, { to_trunk1(), ended() })
end)
