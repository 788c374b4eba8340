-- Nothing fails.
--
-- Written by rehome drill. Run it from the directory in which the drill ran:
--     rehome run --host=real --allow-spawn PATH/healthy.lua

local c = cluster("three-nodes", {
	parameters = {
		-- Phones must not end a call because the application sends no media.
		["Media Tick Interval"] = 60000,
	},
})
local app = c:spawn {
	name = "drill",
	cmd = { "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", "jtapi.jar:.", "Ivr" },
	user = "ivr",
	env = { REHOME_JOIN = "always" },
	open_stdin = true,
	wait = false,
}
local p = probe(app, {
	number = "5000",
	recovery = "15s",
	pause = "5s",
})
p:starts(within "30s")

p:learn()
