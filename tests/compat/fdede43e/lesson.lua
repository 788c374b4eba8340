-- A lesson with steps, a callout, a board, questions, a setting, a goal and a recap.
lesson {
	title = "A backup for the phones",
	clause = "PHN-02",
	text = "Predict a failover, and then choose a backup.",
	recap = "A phone can use only the members of its group.",
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEPA", dn = "1001" } },
} ]]
local phone = c:phone "1001"

step("The first crash", [[The phone's group lists ccm1,
	and then ccm2.

	The CallManager on ccm1 is about to crash.]])
callout("1001", "Registered with ccm1. That is the first member of its group.")
local where = ask("Where does the phone register?", { "ccm1", "ccm2", "ccm3" })
local reset = ask("Does somebody have to reset it?", { "yes", "no" })
local order = ask_order("In which order does this happen?", { "it registers", "ccm1 crashes", "it notices" })
c:kill "ccm1:callmanager"
phone:wait_for_node "ccm2"
settle "5s"
reveal(where, "ccm2", "It is the next member of the group.", { on = "1001", shows = "on ccm2" })
reveal(reset, "no", "The phone fails over by itself.", { on = "caption", shows = { "to ccm2" } })
reveal(order, { "ccm1 crashes", "it notices", "it registers" }, "The closed connection tells the phone.",
	{ on = "ccm1:callmanager", shows = "down" })

step("The second crash", "Add a member to the group. Then the CallManager on ccm2 crashes too.")
board { title = "The group", { "ccm1", state = "failed" }, { "ccm2", state = "done" } }
local backup = choose("Which node follows ccm2?", { "ccm1", "ccm3" }, "ccm3")
local m = mark()
c:set_group("office", "ccm2," .. backup)
c:reset { pool = "office" }
expect(phone, "StationRegisterAck", { node = "ccm2" }, from(m), within "1m")
settle "5s"
c:kill "ccm2:callmanager"
advance "45s"
goal("The phone is registered", phone:node() ~= nil, "Only ccm3 is still running.",
	{ on = "SEPA", shows = { "1001", "on ccm3" } })
