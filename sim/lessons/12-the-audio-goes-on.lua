-- Two SIP phones are talking when their CallManager fails.
lesson {
	title = "SIP phones in a crash",
	chapter = "CallManager failures",
	clause = "CAL-02",
	text = "What two SIP phones hear when their CallManager fails during a call.",
	recap = [[Audio does not pass through a CallManager, so it survives one's failure without a gap.
		Signaling does not survive: not even a hang-up reaches the other phone. New calls go through the
		standby.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000002001", count = 2, model = "Third-party SIP Device (Advanced)", dn = "2001",
		digest_user = "2001", digest_password = "2001" } },
} ]]

step("The cast", [[Phones 2001 and 2002 come from another vendor and use SIP, the standard protocol for
	Internet telephony.

	Each registers with the CallManager on ccm1, and also with ccm2 as a standby.]])
local a = c:outside("2001", { tone = 600, transport = "tcp" })
local b = c:outside("2002", { tone = 900, transport = "tcp", respond = "answer" })
settle "5s"
callout("2001", "Registered with ccm1. Each phone also has a standby registration with ccm2.")

step("A call", [[2001 calls 2002, and ccm1 sets up the call. In place of speech, each phone plays a steady
	tone to the other.]])
a:call "2002"
expect_audio(a, { tone = 900 }, within "5s")
advance "1s"

step("The CallManager crashes", "The CallManager on ccm1 is about to crash in the middle of the call. Unlike other phones, these need not register again, because ccm2 already knows them.")
local audio = ask("What does 2001 hear after the crash?",
	{ "silence", "a gap, until ccm2 takes the call over", "the tone, without a gap" })
c:kill "ccm1:callmanager"
advance "1s"
expect_audio(a, { tone = 900, gap = "400ms" }, within "1s", clause "CAL-02")
reveal(audio, "the tone, without a gap", [[Audio (RTP) flows directly between the phones. The CallManager
	only told each of them the other's address.]], { on = "2001", shows = "still talks to 2002" })
callout("2001", "The audio goes on without a gap. Only the standby registration is now active; ccm2 does not have this call.")

step("One side hangs up", [[The user of 2001 is about to hang up. Normally, the CallManager that set up the
	call then tells the other phone that it is over (BYE).]])
local bye = ask("What happens at 2002?",
	{ "ccm2 tells it that the call is over", "2001 tells it that the call is over", "the audio stops, but nobody tells it" })
a:hangup()
expect(b, "RtpPeerChanged", { state = "RTP_GONE" }, clause "CAL-04")
never(b, "SipBye", within "1s")
reveal(bye, "the audio stops, but nobody tells it", [[Each phone manages the call only with ccm1, and ccm2
	knows nothing about it. Hold and transfer are impossible for the same reason.]],
	{ on = "2002", shows = "call not cleared hears nothing" })
callout("2002", "Silence, but still in the call. Without ccm1, nobody tells it that 2001 has hung up.")

step("A new call", "The user of 2002 hangs up too. The CallManager on ccm1 is still down, and 2001 calls 2002 again.")
local next_call = ask("What happens to the new call?", { "the call fails until ccm1 is back", "ccm2 connects the call" })
b:hangup()
advance "1s"
a:call "2002"
expect(a, "OutsideCall", { state = "Connected", node = "ccm2" })
expect_audio(b, { tone = 600 }, within "2s")
settle "5s"
reveal(next_call, "ccm2 connects the call", [[ccm2 already had the address of each phone. When its link to
	ccm1 went down, it turned the standby registrations into active ones.]],
	{ on = "2001", shows = "on ccm2 talks to 2002" })
callout("2001", "A new call works. ccm2 had a standby registration for each phone.")
