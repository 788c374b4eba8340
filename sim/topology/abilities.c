#include "sim/topology/abilities.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/topology/sample_number.h"

#define SAMPLE_DIGIT 5
#define OUTSIDE_MIN  7 /* digits; a shorter number is more likely to be on a tie line */
#define REACHED	     1000

#define LINES                                                                                      \
	" FROM device d JOIN devicenumplanmap m ON m.fkdevice = d.pkid "                           \
	"JOIN numplan n ON n.pkid = m.fknumplan "                                                  \
	"LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "

static const char callers_sql[] =
	"SELECT json_object('device', d.name, 'number', ltrim(n.dnorpattern, '\\'), "
	"'index', min(m.numplanindex), 'partition', p.name, 'forwarded', EXISTS (SELECT 1 FROM "
	"callforwarddynamic WHERE fknumplan = n.pkid AND (cfadestination <> '' OR "
	"cfavoicemailenabled = 't')), 'partitions', json((SELECT json_group_object(r.name, 1) FROM "
	"callingsearchspacemember s JOIN routepartition r ON r.pkid = s.fkroutepartition WHERE "
	"s.fkcallingsearchspace IN (d.fkcallingsearchspace, "
	"n.fkcallingsearchspace_sharedlineappear))), "
	"'rights', json_array(d.fkdevicepool, d.fkcallingsearchspace, "
	"n.fkcallingsearchspace_sharedlineappear, d.tkdeviceprotocol, d.fkdialrules, "
	"d.mtprequired, "
	"d.fksecurityprofile, d.tkmodel, d.fkmediaresourcelist))" LINES
	"WHERE d.tkclass = 1 AND d.tkmodel <> 72 GROUP BY d.name";

/* Emergency Responder takes its calls at a route point with the number 911. */
static const char patterns_sql[] =
	"SELECT json_object('pattern', n.dnorpattern, 'partition', p.name, 'description', "
	"n.description, 'route', n.tkpatternusage = 5, 'translation', n.tkpatternusage = 3, "
	"'blocked', n.blockenable = 't', 'emergency', EXISTS (SELECT 1 FROM rehomeaxl WHERE owner "
	"= "
	"n.pkid AND element = 'isEmergencyServiceNumber' AND value IN ('t', 'true'))) "
	"FROM numplan n LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
	"WHERE n.tkpatternusage IN (3, 5) OR n.dnorpattern = '911' ORDER BY n.dnorpattern, p.name";

static const char controlled_sql[] =
	"SELECT json_object('pattern', n.dnorpattern, 'partition', p.name, 'device', d.name, "
	"'rank', d.tkmodel = 73)" LINES "WHERE d.tkmodel IN (72, 73) AND d.pkid IN ("
	"SELECT fkdevice FROM applicationuserdevicemap JOIN applicationuser u "
	"ON u.pkid = fkapplicationuser WHERE u.name = ?1 UNION SELECT fkdevice FROM "
	"enduserdevicemap "
	"JOIN enduser u ON u.pkid = fkenduser WHERE u.userid = ?1) ORDER BY d.name, m.numplanindex";

/* Each row of the query is one JSON object. A database that cannot be read has no rows. */
static json_t *query(struct db *db, const char *sql, const char *parameter)
{
	json_t *rows = json_array();
	sqlite3_stmt *s;

	if (!db || sqlite3_prepare_v2(db_sqlite(db), sql, -1, &s, NULL) != SQLITE_OK)
		return rows;
	if (parameter)
		sqlite3_bind_text(s, 1, parameter, -1, SQLITE_STATIC);
	while (sqlite3_step(s) == SQLITE_ROW)
		json_array_append_new(rows,
				      json_loads((const char *)sqlite3_column_text(s, 0), 0, NULL));
	sqlite3_finalize(s);
	return rows;
}

static int integer(const json_t *row, const char *key)
{
	return (int)json_integer_value(json_object_get(row, key));
}

json_t *sim_callers(struct db *db)
{
	json_t *rows = query(db, callers_sql, NULL), *callers = json_object(), *row;

	for (size_t i = 0; (row = json_array_get(rows, i)); i++)
		json_object_set(callers, sim_json_string(row, "device"), row);
	json_decref(rows);
	return callers;
}

bool sim_caller_reaches(const json_t *caller, const json_t *number)
{
	const char *partition = sim_json_string(number, "partition");

	return !*partition || json_object_get(json_object_get(caller, "partitions"), partition);
}

/* Takes the numbers. */
static void add_ability(json_t *abilities, const char *kind, const char *name, json_t *numbers)
{
	if (!numbers || json_array_size(numbers))
		json_array_append_new(abilities,
				      json_pack("{s:s, s:o, s:O*}", "kind", kind, "name",
						sim_json_text(name), "numbers", numbers));
	json_decref(numbers);
}

struct found {
	json_t *numbers;
	const char *partition;
};

static void add_number(const struct found *to, const char *number, int rank)
{
	json_array_append_new(to->numbers, json_pack("{s:s, s:s, s:i}", "number", number,
						     "partition", to->partition, "rank", rank));
}

/* 911 comes before 9911. */
static void add_emergency(void *arg, const char *number, enum sim_certainty certainty)
{
	add_number(arg, number, DB_DN * (int)certainty - (int)strlen(number));
}

/* The shortest full number is the one that most phones may dial: a local call. A number of any
 * length, as for 9.011!, is less likely to be one. */
static void add_outside(const struct found *to, const char *pattern)
{
	const char *open = strchr(pattern, '!');
	char filled[DB_DN + OUTSIDE_MIN], number[DB_DN];
	int length;

	snprintf(filled, sizeof(filled), "%.*s%s%s", (int)strcspn(pattern, "!"), pattern,
		 open ? "XXXXXX" : "", open ? open : "");
	sim_pattern_instance(filled, SAMPLE_DIGIT, number);
	length = (int)strlen(number);
	if (strpbrk(pattern, "X!["))
		add_number(to, number,
			   length < OUTSIDE_MIN ? length : (open ? 2 : 3) * DB_DN - length);
}

json_t *sim_abilities(struct db *db, const json_t *callers)
{
	json_t *rows = query(db, patterns_sql, NULL), *abilities = json_array(), *row;
	json_t *outside = json_array(), *emergency = json_array();

	for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
		const struct sim_pattern p = { sim_json_string(row, "pattern"),
					       sim_json_string(row, "partition"),
					       sim_json_string(row, "description"),
					       integer(row, "translation"),
					       integer(row, "blocked"),
					       integer(row, "emergency") };
		const size_t before = json_array_size(emergency);

		sim_emergency_numbers(&p, add_emergency, &(struct found){ emergency, p.partition });
		if (json_array_size(emergency) == before && integer(row, "route") && !p.blocked)
			add_outside(&(struct found){ outside, p.partition }, p.pattern);
	}
	if (json_object_size(callers) > 1)
		add_ability(abilities, "inside", "", NULL);
	add_ability(abilities, "out", "", outside);
	add_ability(abilities, "emergency", "", emergency);
	json_decref(rows);
	return abilities;
}

void sim_abilities_add(json_t *abilities, struct db *db, const char *name, const char *user)
{
	json_t *rows = query(db, controlled_sql, user), *row;
	char number[DB_DN];

	for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
		sim_pattern_instance(sim_json_string(row, "pattern"), SAMPLE_DIGIT, number);
		json_object_set_new(row, "number", json_string(number));
	}
	add_ability(abilities, "application", name, rows);
}

const json_t *sim_ability_number(const json_t *ability, const json_t *caller)
{
	const json_t *best = NULL, *number;
	int highest = 0;

	for (size_t i = 0; (number = json_array_get(json_object_get(ability, "numbers"), i)); i++) {
		const int rank =
			integer(number, "rank") + REACHED * sim_caller_reaches(caller, number);

		if (!best || rank > highest) {
			best = number;
			highest = rank;
		}
	}
	return best;
}
