#include "common/msg/released.h"

#include "common/msg/signal.h"

/* Never change a row. Signals with higher numbers need no entry here. */
static const uint16_t last_timed_signal[MSG_TIMING_LATEST + 1] = {
	[MSG_TIMING_UNIFORM] = UINT16_MAX,
	[MSG_TIMING_FORMAT_1] = 477,
	[MSG_TIMING_FORMAT_2] = 568,
};

static bool has_new_list_seq(uint16_t signal, const uint8_t *packed, size_t len)
{
	if (signal != SIG_ProviderGetDeviceInfo && signal != SIG_CtiDbDeviceListRes &&
	    signal != SIG_Response)
		return false;
	/* These begin with the seq: the tag 8, and then seven bits in each byte. */
	return len > 5 && packed[0] == 8 &&
	       (packed[1] & packed[2] & packed[3] & packed[4] & 0x80) &&
	       (packed[5] & MSG_NEW_LIST_SEQ >> 28);
}

bool msg_is_untimed(enum msg_timing timing, uint16_t signal, const uint8_t *packed, size_t len)
{
	return signal > last_timed_signal[timing] ||
	       (timing == MSG_TIMING_FORMAT_1 && has_new_list_seq(signal, packed, len));
}
