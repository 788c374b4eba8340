-- CtiDeviceOpened reports MediaControlled by what the application asked for, whoever opens first.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	users = { ivr = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001", "CTIP_6001", "CTIP_6002" } } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]]
local first = c:app("first", { user = "ivr", ctimanagers = { "ccm1" } })
local second = c:app("second", { user = "ivr", ctimanagers = { "ccm1" } })

local function opens(app, device, media, controlled)
	app:open(device, { media = media })
	expect(c, "CtiDeviceOpened", { DeviceName = device, MediaControlled = controlled }, within "2s")
end

opens(first, "CTIP_6001", "watch", "0")
opens(second, "CTIP_6001", "static", "1")
opens(first, "SEP000000000001", nil, "0")
c:kill "ccm1:callmanager"
advance "1s"
opens(second, "SEP000000000001", nil, "0")
