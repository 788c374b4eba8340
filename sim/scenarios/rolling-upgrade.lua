-- Four nodes are upgraded one after another, under two calls a second.
local c = cluster("four-nodes", { races = true })
local calls = c:traffic { to = "5000", per_minute = 120, agents = { pool = "agents" }, talk = "8s" }
for _, node in ipairs { "pub", "sub3", "sub2", "sub1" } do
	advance "1m"
	c:term(node)
	c:power_off(node)
	c:start(node)
end
calls:expect_served()
