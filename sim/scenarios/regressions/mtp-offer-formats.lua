-- MRS-06: a trunk's early offer is made before the caller's formats are known. Any two ends that have a
-- common law still get audio, also after a hold.
local c = cluster [[
return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001" },
		{ "SEP000000002001", model = "Third-party SIP Device (Advanced)", dn = "2001", digest_user = "u",
			digest_password = "p" },
	},
	media_resources = { { "MTP", type = "mtp" } },
	sip_trunks = {
		{ "carrier", destinations = { "127.c.0.90:5060" }, transport = "udp", mtp_required = true },
		{ "other", destinations = { "127.c.0.91:5060" }, transport = "udp", mtp_required = true },
	},
	route_patterns = { { "9XXX", trunk = "carrier" } },
}
]]
local function hear(a, a_tone, b, b_tone)
	advance "500ms"
	expect_audio(a, { tone = b_tone }, within "2s", clause "MRS-06")
	expect_audio(b, { tone = a_tone }, within "2s", clause "MRS-06")
end

for _, laws in ipairs { {}, { "pcma" }, { "pcmu" }, { nil, "pcma" }, { "pcma", "pcma" } } do
	for _, offer in ipairs { "early", "delayed" } do
		for _, name in ipairs { "2001", "other" } do
			local far = c:outside("carrier", { tone = 900, respond = "answer", codec = laws[2] })
			local caller = c:outside(name, { offer = offer, codec = laws[1] })

			caller:call "9000"
			hear(caller, 700, far, 900)
			for _, holder in ipairs { caller, far } do
				holder:hold()
				advance "500ms"
				holder:resume()
				hear(caller, 700, far, 900)
			end
			caller:hangup()
			advance "500ms"
		end
	end
end

-- The trunk keeps its MTP in a transfer and in a conference.
local a, b, far = c:phone "1001", c:phone "1002", c:outside("carrier", { tone = 900, respond = "answer" })
a:call "9000"
hear(a, 440, far, 900)
a:conference "1002"
b:wait_for_state "RINGING"
b:answer()
advance "500ms"
a:conference()
hear(b, 440, far, 900)
a:hangup()
hear(b, 440, far, 900)
assert(c:why("MTP"):find(" 2 of its"))
b:hangup()
c:rest({ prove = true })
