-- A call center for test_drill_queue.c, as a behavior of tests/lib/drill.h. The route point sends a call
-- to a free port, where it waits until one of three agents is free. `variant` is a set of names.
local ports, agents = { '6001', '6002', '6003', '6004' }, { '1001', '1002', '1003' }
devices = { 'CTIRP_5000', 'CTIP_6001', 'CTIP_6002', 'CTIP_6003', 'CTIP_6004', 'AGENT1', 'AGENT2', 'AGENT3' }

local party, promised, down, resting = {}, {}, {}, {} -- by line
local offered, queue = {}, {} -- the parties at the route point, and the ports whose calls wait
local sent = {} -- the ports whose calls are on their way to an agent

local function is_agent(dn) return dn:sub(1, 1) == '1' end

-- Timers that expire during an outage run at its end.
local timers = {}
local function later(seconds, action) timers[#timers + 1] = { left = 2 * seconds, action = action } end

if variant.greets or variant.gives_up or variant.wraps_up then
	every('500ms', function()
		local running = timers
		timers = {}
		for _, timer in ipairs(running) do
			timer.left = timer.left - 1
			if timer.left > 0 or next(down) then timers[#timers + 1] = timer else timer.action() end
		end
	end)
end

local function remove(list, value)
	for i = #list, 1, -1 do
		if list[i] == value then table.remove(list, i) end
	end
end

local function take_free(lines)
	for _, dn in ipairs(lines) do
		if not (party[dn] or promised[dn] or resting[dn]) then
			promised[dn] = true
			return dn
		end
	end
end

local function dispatch()
	if next(down) then return end
	while offered[1] do
		local caller, port = table.remove(offered, 1), take_free(ports)
		if port then
			app:redirect('CTIRP_5000', port, { party = caller })
		else
			app:drop('CTIRP_5000', { party = caller })
		end
	end
	while queue[1] do
		local agent = take_free(agents)
		if not agent then return end
		local port = table.remove(queue, 1)
		sent[#sent + 1] = port
		app:redirect('CTIP_' .. port, agent)
	end
end

local function enqueue(call)
	remove(queue, call.dn)
	queue[#queue + 1] = call.dn
	dispatch()
end

function handle(call)
	if call.dn == '5000' then
		offered[#offered + 1] = call.calling
		dispatch()
		return
	end
	party[call.dn], promised[call.dn] = call.call_handle, nil
	if not is_agent(call.dn) then app:answer(call.device) end
end

function resume(call)
	if is_agent(call.dn) and variant.frees_agents then return end
	if is_agent(call.dn) or call.state ~= 'CONNECTED' then
		handle(call)
		return
	end
	party[call.dn] = call.call_handle
	if variant.drops_queue then
		app:drop(call.device)
	elseif not variant.forgets_queue then
		enqueue(call)
	end
end

function handlers.CallStateChanged(call)
	if call.state ~= 'CONNECTED' or is_agent(call.dn) then return end
	local function if_waiting(action)
		return function() if party[call.dn] == call.call_handle then action(call) end end
	end
	if variant.greets then later(8, if_waiting(enqueue)) else enqueue(call) end
	if variant.gives_up then later(30, if_waiting(function() app:drop(call.device) end)) end
end

function handlers.CallClosed(call)
	if call.dn == '5000' then remove(offered, call.calling) end
	if party[call.dn] ~= call.call_handle then return end
	if variant.keeps_lost_calls and call.cause == 'CALLMANAGER_FAILURE' and call.dn == '6002' then return end
	party[call.dn] = nil
	remove(queue, call.dn)
	remove(sent, call.dn)
	if variant.wraps_up and is_agent(call.dn) and call.cause == 'NORMALCALLCLEARING' then
		resting[call.dn] = true
		later(2, function() resting[call.dn] = nil dispatch() end)
	end
	dispatch()
end

function handlers.CallObservationEnded(call)
	remove(offered, call.calling)
	remove(queue, call.dn)
	remove(sent, call.dn)
	if not (variant.keeps_unseen_calls and is_agent(call.dn)) then party[call.dn] = nil end
end

function handlers.Response(response)
	if response.result == 'SUCCESS' then return end
	if not variant.keeps_promises then promised = {} end
	if sent[1] and response.result ~= 'PROVIDER_CLOSED' and not variant.loses_refused_calls then
		table.insert(queue, 1, table.remove(sent, 1))
	end
end

function handlers.LineOutOfService(line)
	down[line.dn] = true
	if variant.logs_agents_out then remove(agents, line.dn) end
	if not variant.keeps_promises then promised = {} end
end

function handlers.ExistingCallCompleted(line)
	down[line.dn] = nil
	if not variant.waits_for_event then dispatch() end
end
