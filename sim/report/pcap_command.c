/* rehome pcap: the SIP traffic of a running cluster or a bundle. */
#include <errno.h>
#include <jansson.h>
#include <string.h>

#include "common/log/alarm_stamp.h"
#include "sim/base/output.h"
#include "sim/host/process_types.h"
#include "sim/host/record_dir.h"
#include "sim/host/run_dir.h"
#include "sim/report/pcap.h"
#include "sim/verb/command.h"

static int64_t epoch_of_bundle(const char *bundle)
{
	char path[PATH_MAX];
	int64_t epoch_ns;
	json_t *run;

	snprintf(path, sizeof(path), "%s/run.json", bundle);
	sim_output_protect(path);
	run = json_load_file(path, 0, NULL);
	epoch_ns = json_integer_value(json_object_get(run, "epoch_ns"));
	json_decref(run);
	return epoch_ns ? epoch_ns : ALARM_VIRTUAL_START_MS * 1000000;
}

static int check_records(const struct sim_record_dir *d, const char *dir, struct sim_error *err)
{
	if (!d->n)
		return sim_fail(
			err, SIM_USAGE,
			"%s has no event logs (*.rec); give a run's bundle, and use 'rehome "
			"run --full-bundles' to keep those of passed runs",
			dir);
	for (size_t i = 0; i < d->n; i++)
		if (!d->records[i])
			return sim_fail(err, SIM_USAGE,
					"%s has a damaged event log; 'rehome trace FILE.rec' shows "
					"which one",
					dir);
	return 0;
}

static int write_file(const char *path, const struct sim_record_dir *d, int64_t epoch_ns,
		      struct sim_error *err)
{
	struct pcap_summary summary;
	struct sim_output out;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	summary =
		pcap_write(out.file, (const struct sdl_record *const *)d->records, d->n, epoch_ns);
	if (sim_output_commit(&out, err) < 0)
		return -1;
	/* The file may be standard output. */
	fprintf(stderr, "wrote %zu SIP packet%s to %s\n", summary.payloads,
		summary.payloads == 1 ? "" : "s", path);
	if (summary.wrapped)
		fputs("the oldest packets may be missing, because an event log has wrapped "
		      "around\n",
		      stderr);
	return 0;
}

int sim_pcap_command(struct sim_command *command, struct sim_error *err)
{
	const char *bundle = sim_command_value(command, "bundle");
	const char *cluster = sim_cluster_name(command->cluster);
	char running[SIM_RUN_DIR_SIZE];
	const char *dir = bundle ? bundle : running;
	struct sim_record_dir d;
	int result;

	if (!bundle && sim_run_dir_find(running, cluster, err) < 0)
		return -1;
	if (sim_record_dir_open(&d, dir) < 0)
		return sim_fail(err, SIM_USAGE, "%s: %s; give the directory of a run's bundle", dir,
				strerror(errno));
	result = check_records(&d, dir, err);
	if (result == 0)
		result = write_file(sim_command_value(command, "file"), &d,
				    bundle ? epoch_of_bundle(bundle) : sim_record_epoch_ns(), err);
	sim_record_dir_close(&d);
	return result;
}
