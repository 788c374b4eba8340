-- A phone hears its own tone from an application that echoes RTP: in a call, in a conference, and
-- after the CallManager has failed. The test defines MODE and HERE before this text.
local c = cluster "three-nodes"
local a, b = c:phone "1001", c:phone "1002"
local app = c:spawn {
	name = "echo",
	cmd = { "python3", HERE .. "/echo.py", MODE },
	user = "ivr",
	ctimanagers = { "ccm1", "ccm2" },
}

local function hears(phone, hz)
	for _ = 1, 400 do
		local asked = mark()
		phone:audio()
		if tonumber(expect(phone, "RtpStatistics", from(asked), within "20s").tone_hz) == hz then
			return
		end
		advance "50ms"
	end
	error(("no tone of %d Hz arrives"):format(hz))
end

expect(app, "LineInService", within "30s")
a:play { tone = 900 }
a:call "6001"
hears(a, 900)

a:conference "1002"
expect(b, "StationCallState", { state = "RingIn" }, within "20s")
b:answer()
expect(b, "MediaStreamStarted", within "20s")
a:conference()
b:play { tone = 0 }
hears(b, 900)
a:play { tone = 0 }
b:play { tone = 1200 }
hears(b, 1200)

c:kill "ccm1:callmanager"
b:play { tone = 1500 }
hears(b, 1500)
