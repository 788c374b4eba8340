/*
 * wiring.h - what the simulated phones are connected to: power, sites and the paths to CallManagers.
 *
 * The harness keeps this state, so that it outlasts a restart of the phones program, and sends it
 * there as SimNetwork and PhoneWiring (sim/media/network.h, sim/phone/connection.h).
 */
#ifndef SIM_HOST_WIRING_H
#define SIM_HOST_WIRING_H

#include "sim/host/host.h"
#include "sim/media/network.h"

/* Removes power and network from a simulated phone, or restores them. -1 if it is so already. */
int sim_host_unplug(struct sim_host *host, const struct sim_device *phone, bool unplugged,
		    struct sim_error *err);
/* The same for a gateway or media resource. */
int sim_host_unplug_gateway(struct sim_host *host, const char *gateway, bool unplugged,
			    struct sim_error *err);
bool sim_host_is_unplugged(const struct sim_host *host, const char *phone);
/* Plugs in all phones and gateways that are unplugged. */
void sim_host_plug_all(struct sim_host *host);
/* Sends a running phone its present PhoneWiring. */
void sim_host_rewire(struct sim_host *host, const struct sim_device *phone);
/* Sends it the node numbers of the group that it reads when it next boots. */
void sim_host_regroup(struct sim_host *host, const struct sim_device *phone, const uint32_t *group,
		      size_t n);

/* The caller may change `site` and `isolated`, and then calls sim_host_network_changed(). */
struct sim_isolation *sim_host_network(struct sim_host *host);
void sim_host_network_changed(struct sim_host *host);
/* Sends SimNetwork to instance 1 of that type, unless the program is down. */
void sim_host_post_network(struct sim_host *host, struct sim_program *program, uint8_t type);

/* ---- within sim/host ---- */

#define SIM_BRIDGE_NAME "CFB_%u" /* with the number of its node */

struct sim_wiring;
/* What a PhoneWiring points to. */
struct sim_wiring_message {
	PhoneWiring wiring;
	PhoneSrst srst;
};
/* Fills *m. False if all its fields have their defaults. */
bool sim_wiring_describe(struct sim_host *host, const struct sim_device *phone,
			 struct sim_wiring_message *m);
/* The phones program is ready, and has no phones yet. */
void sim_wiring_begin(struct sim_host *host, struct sim_program *phones);
/* A cut or barrier has begun or ended. */
void sim_wiring_paths_changed(struct sim_host *host);
/* The node's conference bridge stops all its streams without a message. */
void sim_wiring_power_off_bridge(struct sim_host *host, uint8_t node);
/* The device was removed from the configuration. If it was unplugged, the log gets the end of that
 * fault, which would otherwise be blamed for the calls of a new device with the same name. */
void sim_wiring_forget(struct sim_host *host, const char *phone);
void sim_wiring_free(struct sim_host *host);

#endif
