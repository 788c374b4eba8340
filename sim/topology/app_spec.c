#include "sim/topology/app_spec.h"

#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/nearest.h"
#include "sim/topology/topology.h"

static const char *const interfaces[] = { "JTAPI", "TAPI", "DIRECT" };

const char *sim_app_interface_name(int kind)
{
	return interfaces[kind];
}

static int sim_app_kind_check(const char *kind, bool *shipped, struct sim_error *err)
{
	struct sim_nearest near;

	*shipped = false;
	if (!kind)
		return 0;
	sim_nearest_begin(&near, kind);
	for (int i = 0; i < 3; i++) {
		if (!strcmp(interfaces[i], kind))
			return 0;
		sim_nearest_try(&near, interfaces[i]);
	}
	for (size_t i = 0; sim_app_kind_at(i); i++) {
		*shipped = *shipped || !strcmp(sim_app_kind_at(i)->name, kind);
		sim_nearest_try(&near, sim_app_kind_at(i)->name);
	}
	return *shipped ? 0
			: sim_blame(err, kind, "there is no application type '%.40s'%s", kind,
				    sim_nearest_says(&near));
}

int sim_app_spec_read(const struct sim_app_spec *spec, struct sim_app_setup *setup,
		      struct sim_error *err)
{
	char path[SIM_APP_PATH];
	struct sim_app_file file;
	bool shipped;

	*setup = (struct sim_app_setup){ 0 };
	if (sim_app_kind_check(spec->kind, &shipped, err) < 0)
		return -1;
	for (int i = 0; !shipped && spec->kind && i < 3; i++)
		setup->kind = !strcmp(interfaces[i], spec->kind) ? i : setup->kind;
	if (!shipped)
		return spec->config || spec->clock
			       ? sim_fail(err, SIM_USAGE,
					  "application %s: config and clock are for kinds that "
					  "ship with the cluster, as autoattendant",
					  spec->name)
			       : 0;
	if (spec->clock && sim_app_clock_parse(spec->clock) < 0)
		return sim_blame(err, spec->clock,
				 "clock \"%.40s\" is no time as \"18:30\" or \"Sun 03:00\"",
				 spec->clock);
	setup->shipped = sim_app_kind(spec->kind);
	setup->memory = sim_memory_new();
	if (spec->config && spec->config_text) {
		snprintf(path, sizeof(path), "%s", spec->config);
		setup->config = checked_strdup(spec->config_text);
		file = (struct sim_app_file){ .name = spec->config, .folder = dirname(path) };
	} else {
		setup->config =
			sim_app_file_find(spec->config ? spec->config : "return {}", path, err);
		file = (struct sim_app_file){ .name = path };
	}
	if (!setup->config)
		return -1;
	file.text = setup->config;
	setup->settings = sim_app_settings(setup->shipped, setup->memory, &file, err);
	if (!setup->settings && !spec->config)
		return sim_fail(err, SIM_USAGE,
				"an application of kind %s needs a configuration; "
				"give config a file or the name of a built-in one",
				spec->kind);
	return setup->settings ? 0 : -1;
}

int sim_app_spec_check_options(const struct sim_app_spec *spec, struct sim_error *err)
{
	const char *config = spec->config;
	char path[SIM_APP_PATH];
	struct sim_nearest near;

	if (spec->password && strlen(spec->password) > CTI_PASSWORD_MAX)
		return sim_fail(err, SIM_USAGE, "the password is longer than %d bytes",
				CTI_PASSWORD_MAX);
	if (spec->instance && strlen(spec->instance) > CTI_USER_MAX)
		return sim_fail(err, SIM_USAGE, "the instance ID is longer than %d bytes",
				CTI_USER_MAX);
	if (spec->clock && sim_app_clock_parse(spec->clock) < 0)
		return sim_blame(err, spec->clock,
				 "clock '%.40s': expected a time such as 18:30 or 'Sun 03:00'",
				 spec->clock);
	if (config && !strpbrk(config, "/.") && strncmp(config, "return", 6) != 0 &&
	    !sim_app_bundled(config, ".lua", path, &near))
		return sim_blame(err, config, "there is no built-in configuration '%.60s'%s",
				 config, sim_nearest_says(&near));
	return 0;
}

int sim_app_spec_check(const struct sim_app_spec *spec, struct sim_error *err)
{
	struct sim_app_setup setup;
	int result;

	if (sim_app_spec_check_options(spec, err) < 0)
		return -1;
	result = sim_app_spec_read(spec, &setup, err);
	free(setup.config);
	sim_memory_free(&setup.memory);
	return result;
}

void sim_app_spec_of(const struct sim_application *app, struct sim_app_spec *spec)
{
	*spec = (struct sim_app_spec){ .name = app->name,
				       .user = app->user,
				       .password = app->password,
				       .ctimanagers = app->ctimanagers,
				       .ctimanagers_n = app->ctimanagers_n,
				       .kind = app->kind,
				       .config = app->config,
				       .config_text = app->config_text,
				       .clock = app->clock,
				       .key = app->key,
				       .gate = app->gate };
}
