-- Maximum CTI Connections is a hard limit: the next one is rejected, and one that ends makes room. The limits on devices warn, once
-- each time that they are crossed, and refuse nobody. All of it for persons and applications alike.
local c     = cluster "limits"
local start = mark()
local ivr   = c:app("ivr", { ctimanagers = { "ccm1" } })
local paula = c:app("paula", { ctimanagers = { "ccm1" } })
local third = c:app("third", { user = "ivr", ctimanagers = { "ccm1" } })

local function port(i)
	return "CTIP_600" .. i
end

local function opens(app, i)
	local m = mark()
	app:open(port(i), { media = "watch" })
	expect(app, "LineInService", { device = port(i) }, from(m), clause "MGR-09 GRP-08")
	return m
end

local function closes(app, i)
	local m = mark()
	app:close(port(i))
	expect(app, "Response", { result = "SUCCESS" }, from(m))
end

local function told(alarm, m, ...)
	expect(c, alarm, from(m), ...)
end

local function untold(alarm, m, ...)
	never(c, alarm, within "300ms", from(m), ...)
end

say "A CTIManager accepts three connections; the fourth is rejected or goes to the next CTIManager in its list."
untold("CtiMaxConnectionReached", start)
local m = mark()
local late = c:app("late", { user = "ivr", ctimanagers = { "ccm1" } })
expect(late, "Response", { result = "MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED" }, from(m))
told("CtiMaxConnectionReached", m)
never(late, "ProviderInService", within "300ms", from(m))
local other = c:app("other", { user = "paula", ctimanagers = { "ccm1", "ccm2" } })
expect(other, "ProviderInService", { node = "ccm2" }, from(m), clause "CTF-02")
for _, app in ipairs { ivr, paula, third } do
	never(app, "ProviderOutOfService", within "1ms", from(m))
end

say "A connection that closes, gracefully or not, makes room for another."
m = mark()
third:provider_close()
expect(third, "ProviderClosed", from(m))
late:provider_open()
expect(late, "ProviderInService", { node = "ccm1" }, from(m))
untold("CtiMaxConnectionReached", m)
m = mark()
third:provider_open()
expect(third, "Response", { result = "MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED" }, from(m))
told("CtiMaxConnectionReached", m)
m = mark()
c:kill "app:late"
expect(c, "ApplicationConnectionDropped", from(m))
third:provider_open()
expect(third, "ProviderInService", from(m))
untold("CtiMaxConnectionReached", m)

say "A provider's limit is three devices: the fourth raises the alarm, and the fifth does not raise it again."
m = mark()
for i = 1, 3 do
	opens(ivr, i)
end
untold("MaxDevicesPerProviderExceeded", m, clause "MGR-07")
m = opens(ivr, 4)
told("MaxDevicesPerProviderExceeded", m, clause "MGR-07 MGR-09")
m = opens(ivr, 5)
untold("MaxDevicesPerProviderExceeded", m, clause "MGR-09")
untold("MaxDevicesPerNodeExceeded", start, clause "MGR-08")

say "The CTIManager's limit is five devices over all providers; a device that is opened twice counts twice."
m = opens(paula, 1)
told("MaxDevicesPerNodeExceeded", m, clause "MGR-08 MGR-09")
untold("MaxDevicesPerProviderExceeded", m, clause "MGR-07")
m = opens(paula, 2)
untold("MaxDevicesPerNodeExceeded", m, clause "MGR-09")

say "The alarm is rearmed when the count falls back to the limit."
closes(ivr, 5)
m = opens(ivr, 5)
untold("MaxDevicesPerProviderExceeded", m, clause "MGR-09")
untold("MaxDevicesPerNodeExceeded", m, clause "MGR-09")
closes(ivr, 5)
closes(ivr, 4)
m = opens(ivr, 4)
told("MaxDevicesPerProviderExceeded", m, clause "MGR-07 MGR-09")
told("MaxDevicesPerNodeExceeded", m, clause "MGR-08 MGR-09")

say "The devices of an application that has exited do not count."
m = mark()
c:kill "app:paula"
expect(c, "ApplicationConnectionDropped", from(m))
m = opens(ivr, 5)
untold("MaxDevicesPerNodeExceeded", m, clause "MGR-08")
m = opens(ivr, 6)
told("MaxDevicesPerNodeExceeded", m, clause "MGR-08")
