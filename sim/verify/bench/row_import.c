/* The time to import a Bulk Administration export, and how it grows with the size. */
#include <sqlite3.h>
#include <stdio.h>

#include "common/db/db.h"
#include "sim/host/run_dir.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"
#include "sim/verify/bench/external.h"
#include "sim/tools/import/import.h"

#define DEVICES 40000

struct times {
	size_t devices;
	struct bench_samples seconds, again_seconds, device_us, save_seconds, apply_seconds;
};

/* Saves the database as a topology, changes one phone, and applies the file to take that back. */
static int sample_text(struct times *t, char *database, struct sim_error *err)
{
	static const char change[] = "UPDATE device SET description = 'changed' WHERE name = "
				     "(SELECT min(name) FROM device WHERE name GLOB 'SEP*')";
	char file[SIM_RUN_DIR_SIZE + 30];
	char *save[] = { "/proc/self/exe", "save", file, "--database", database, NULL };
	char *apply[] = { "/proc/self/exe", "apply", file, "--database", database, NULL };
	struct db_error e = { 0 };
	struct db *db;
	bool changed;

	snprintf(file, sizeof(file), "%s.lua", database);
	if (bench_time_command(save, &t->save_seconds, err) < 0)
		return -1;
	if (db_open(&db, database, DB_READ_WRITE, &e))
		return sim_fail_db(err, "bench", &e);
	changed = !sqlite3_exec(db_sqlite(db), change, NULL, NULL, NULL) &&
		  sqlite3_changes(db_sqlite(db)) == 1;
	db_close(&db);
	return changed ? bench_time_command(apply, &t->apply_seconds, err)
		       : sim_fail(err, SIM_FAILED, "bench: cannot change a phone");
}

/* Imports into a new database, and in a second pass into the same one. */
static int sample(struct times *t, int passes, struct sim_error *err)
{
	char folder[SIM_RUN_DIR_SIZE + 20], database[SIM_RUN_DIR_SIZE + 20];
	struct sim_run_dir dir;
	int result;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	snprintf(folder, sizeof(folder), "%s/export", dir.path);
	snprintf(database, sizeof(database), "%s/import.db", dir.path);
	result = bench_export_write(folder, t->devices, err);
	for (int pass = 0; pass < passes && result == 0; pass++) {
		const int64_t start = bench_now_ns(), cpu = bench_cpu_ns();

		result = import_export(folder, database, 0, NULL, err);
		bench_sample(pass ? &t->again_seconds : &t->seconds,
			     (double)(bench_now_ns() - start) / 1e9);
		if (!pass)
			bench_sample(&t->device_us,
				     (double)(bench_cpu_ns() - cpu) / 1e3 / (double)t->devices);
	}
	if (result == 0)
		result = bench_export_keep(database, t->devices, err);
	if (result == 0 && passes > 1)
		result = sample_text(t, database, err);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_import(struct bench *bench, struct sim_error *err)
{
	struct times large = { .devices = bench->devices_max < DEVICES ? bench->devices_max
								       : DEVICES };
	struct times small = { .devices = (large.devices + 9) / 10 };
	struct bench_figure *f;
	char name[48];

	db_preload();
	for (unsigned i = 0; i < bench->repeat; i++)
		if (sample(&small, 1, err) < 0 ||
		    (i < bench->repeat_slow && sample(&large, 2, err) < 0))
			return -1;
	snprintf(name, sizeof(name), "import.%zu", large.devices);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &large.seconds);
	bench_reference(f, "importing it again, with no changes", &large.again_seconds);
	if (large.devices == DEVICES)
		bench_aim(f, "10");
	snprintf(name, sizeof(name), "import.again.%zu", large.devices);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &large.again_seconds);
	bench_yardstick(f, "the first import", &large.seconds);
	snprintf(name, sizeof(name), "import.device.%zu", large.devices);
	f = bench_figure(&bench->report, name, "us", BENCH_LOWER, &large.device_us);
	snprintf(name, sizeof(name), "the same with %zu devices", small.devices);
	bench_yardstick(f, name, &small.device_us);
	bench_aim(f, "ratio 0.77 or more");
	for (int apply = 0; apply < 2; apply++) {
		snprintf(name, sizeof(name), "import.%s.%zu", apply ? "apply" : "save",
			 large.devices);
		f = bench_figure(&bench->report, name, "s", BENCH_LOWER,
				 apply ? &large.apply_seconds : &large.save_seconds);
		bench_yardstick(f, "the import", &large.seconds);
		if (large.devices == DEVICES)
			bench_aim(f, "ratio 3 or more");
	}
	return 0;
}
