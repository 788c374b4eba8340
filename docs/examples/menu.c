/*
 * A menu on the CTI ports 6001 and 6002: answers a call, collects two digits NN and transfers the
 * call to 10NN. The recover_ functions keep a caller's place in the menu across failures.
 *
 *	cc menu.c -lcti -o menu
 *	rehome drill --user ivr --call 6001 --keys 03 -- ./menu
 */
#include <cti.h>
#include <stdio.h>
#include <string.h>

#define PORTS  2
#define DIGITS 2

static struct port {
	const char *device, *dn;
	int open_seq;
	bool in_service;
	uint64_t call;	  /* 0 = none; a second caller is turned away */
	bool unconfirmed; /* the call may have ended during an outage */
	char digits[DIGITS + 1];
} ports[PORTS] = { { .device = "CTIP_6001", .dn = "6001" },
		   { .device = "CTIP_6002", .dn = "6002" } };

static struct port *port_of(const struct cti_event *e)
{
	return &ports[strcmp(e->dn, ports[0].dn) != 0];
}

static void on_open(struct cti *cti, const struct cti_event *e)
{
	for (unsigned i = 0; i < PORTS; i++) {
		struct cti_media media = { .registration = CTI_STATIC_MEDIA,
					   .ip = 0x7f000001,
					   .port = 24000 + 2 * i,
					   .codecs = { 4 } };

		ports[i].open_seq = cti_device_open(cti, e->provider, ports[i].device, &media);
	}
}

static void on_response(struct cti *cti, const struct cti_event *e)
{
	if (e->result)
		fprintf(stderr, "%s: %s\n", e->request, e->text);
	for (struct port *port = ports; port < ports + PORTS; port++)
		if (!e->result && e->seq == port->open_seq)
			cti_line_open(cti, e->device_handle, port->dn, false);
}

static void on_new_call(struct cti *cti, const struct cti_event *e)
{
	struct port *port = port_of(e);

	if (port->call) {
		cti_call_disconnect(cti, e->call);
		return;
	}
	port->call = e->call;
	memset(port->digits, 0, sizeof(port->digits));
	cti_call_answer(cti, e->call);
}

static void transfer(struct cti *cti, const struct port *port)
{
	char number[DIGITS + 3];

	snprintf(number, sizeof(number), "10%s", port->digits);
	if (port->in_service)
		cti_call_blind_transfer(cti, port->call, number);
}

static void on_dtmf(struct cti *cti, const struct cti_event *e)
{
	struct port *port = port_of(e);
	size_t n = strlen(port->digits);

	if (e->call != port->call || n == DIGITS)
		return;
	port->digits[n] = e->digits[0];
	if (n + 1 == DIGITS)
		transfer(cti, port);
}

static void on_call_closed(struct cti *cti, const struct cti_event *e)
{
	(void)cti;
	if (port_of(e)->call == e->call)
		port_of(e)->call = 0;
}

static void recover_call(struct cti *cti, const struct cti_event *e)
{
	struct port *port = port_of(e);

	if (e->call != port->call) {
		/* It arrived during the outage, perhaps after the last caller had left. */
		if (port->unconfirmed)
			port->call = 0;
		on_new_call(cti, e);
	} else if (e->state != CTI_CONNECTED) {
		cti_call_answer(cti, e->call);
	} else if (strlen(port->digits) == DIGITS) {
		transfer(cti, port);
	}
	port->unconfirmed = false;
}

static void recover_line(struct cti *cti, const struct cti_event *e)
{
	struct port *port = port_of(e);

	(void)cti;
	if (e->kind == CTI_LINE_IN_SERVICE)
		port->in_service = true;
	if (e->kind == CTI_LINE_OUT_OF_SERVICE)
		port->in_service = false;
	if (e->kind == CTI_CALL_OBSERVATION_ENDED)
		port->unconfirmed = true;
	if (e->kind == CTI_EXISTING_CALL_COMPLETED && port->unconfirmed) {
		port->call = 0;
		port->unconfirmed = false;
	}
}

int main(int argc, char **argv)
{
	struct cti_app app = { .on_provider_open_completed = on_open,
			       .on_response = on_response,
			       .on_new_call = on_new_call,
			       .on_dtmf = on_dtmf,
			       .on_call_closed = on_call_closed,
			       .on_existing_call = recover_call,
			       .on_event = recover_line };

	return cti_main(&app, argc, argv);
}
