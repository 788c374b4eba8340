-- Who calls 5000 is answered, hears whom he can reach, and gets there: by an extension, by a key, and by saying
-- nothing. A line that is busy or nobody's brings him back to the menu. After hours he hears another one.
local c  = cluster "three-nodes"
local a  = c:phone "SEP000000000002"
local sales = c:phone "SEP000000000003"
local b  = c:phone "SEP000000000004"

local menus = {
	welcome = {
		say = "Welcome. 1 is sales, 2 tells our hours.",
		seconds = 0, wait = 1, tries = 2,
		keys = { ["1"] = "1003", ["2"] = "times" },
		dial = { "1XXX" },
		give_up = "1004",
	},
	times = { say = "Monday to Friday, 8 to 18.", seconds = 0, wait = 1, silence = "welcome" },
	closed = { say = "We are closed.", seconds = 0, wait = 1, silence = "hang up" },
}
local file = {
	route_point = "CTIRP_5000", ports = { "CTIP_6001", count = 2 },
	hours = { "Mon-Fri 08:00-18:00" }, menus = menus,
}
local aa = c:app("aa", {
	kind = "autoattendant", user = "ivr", ctimanagers = { "ccm1", "ccm2" }, config = file, clock = "Mon 10:00",
})
expect(aa, "Shown", { text = "CTIRP_5000 is in service at node 1" })
expect(aa, "Shown", { text = "2 of 2 ports are in service" })

local function hears(phone, said)
	return expect(phone, "MediaHeard", { said = said }, clause "APP-03")
end
local function talks_with(phone, other, number)
	expect(other, "StationCallState", { state = "RingIn" }, within "5s", clause "APP-03")
	other:answer()
	expect(phone, "StationCallInfo", { called_party = number })
	expect(other, "MediaStreamStarted", clause "APP-03")
	phone:hangup()
	expect(other, "StationCallState", { state = "OnHook" })
end

say "A caller dials an extension."
a:call "5000"
hears(a, menus.welcome.say)
a:dial "1003"
talks_with(a, sales, "1003")

say "A caller visits another menu, then presses a menu key."
a:call "5000"
hears(a, menus.welcome.say)
a:dial "2"
hears(a, menus.times.say)
hears(a, menus.welcome.say)
a:dial "1"
talks_with(a, sales, "1003")

say "A caller dials an unassigned number."
a:call "5000"
hears(a, menus.welcome.say)
a:dial "1999"
hears(a, "That number cannot be reached. " .. menus.welcome.say)

say "A caller enters nothing and gets the default action."
talks_with(a, b, "1004")

say "A call arrives after hours."
c:kill "app:aa"
local night = c:app("night", {
	kind = "autoattendant", user = "ivr", ctimanagers = { "ccm2" }, config = file, clock = "Sat 10:00",
})
expect(night, "Shown", { text = "2 of 2 ports are in service" })
a:call "5000"
hears(a, menus.closed.say)
expect(a, "StationCallState", { state = "OnHook" }, clause "APP-03")
