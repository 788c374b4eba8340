-- Take this lesson with `rehome lesson FILE` or `rehome console --play FILE`.
-- See lessons.md in the manual.
lesson { title = "A phone fails over", text = "Where a phone goes when its CallManager fails.",
	recap = "A phone has a list of CallManagers. It uses the first that works." }

local c = cluster "three-nodes"
local phone = c:phone "SEP000000000001"

-- A step has a title and a text. Make at most one change in each.
step("The phone", "Phone 1001 is registered with ccm1. Its group lists ccm2 next.")

step("The CallManager crashes", "The CallManager on ccm1 is about to crash.")
-- Ask before the fault. The student sees the choices in random order.
local where = ask("Where will 1001 register?", { "ccm1", "ccm2", "nowhere" })
c:kill "ccm1:callmanager"
-- The lesson fails unless the cluster does what it teaches.
phone:wait_for_node "ccm2"
advance "2s"
-- Grade and explain. `on` names a part of the map, and `shows` the words that it displays.
reveal(where, "ccm2", "It is the next member of the phone's CallManager group.",
	{ on = "1001", shows = "on ccm2" })
