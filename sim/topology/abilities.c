#include "sim/topology/abilities.h"

#include <fnmatch.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/base/json_text.h"

/* The first two are emergency numbers wherever they appear. The others can also be extensions. */
static const char *const emergency_numbers[] = { "911", "112", "999", "000", "110", "111", "119" };
static const char *const access_codes[] = { "", "9", "0", "8" };
#define UNAMBIGUOUS 2
#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

/* The first key, from that digit on, that a set such as [2-5] matches. */
static char key_in(const char *set, size_t length, unsigned digit)
{
	static const char keys[] = "0123456789*#";
	char glob[DB_DN + 1];

	snprintf(glob, sizeof(glob), "%.*s", (int)length, set);
	for (unsigned i = 0; i < strlen(keys); i++) {
		const char key[] = { keys[i < 10 ? (digit + i) % 10 : i], '\0' };

		if (fnmatch(glob, key, 0) == 0)
			return key[0];
	}
	return '0';
}

void sim_pattern_instance(const char *pattern, unsigned digit, char number[DB_DN])
{
	size_t n = 0;

	for (const char *c = pattern; *c && n < DB_DN - 1; c++) {
		size_t set = *c == '[' ? strcspn(c, "]") : 0;

		if (set && c[set]) {
			number[n++] = key_in(c, set + 1, digit);
			c += set;
		} else if (*c == 'X' || *c == '!') {
			number[n++] = (char)('0' + digit);
		} else if (*c == '+' ? !n || c[-1] == '\\' || c[-1] == '.' : !strchr("\\.?", *c)) {
			number[n++] = *c;
		}
	}
	number[n] = '\0';
}

bool sim_is_known_emergency_number(const char *digits)
{
	for (size_t i = 0; i < COUNT(emergency_numbers) && strlen(digits) >= 3; i++)
		if (!strcmp(digits + strlen(digits) - 3, emergency_numbers[i]))
			return true;
	return false;
}

static bool says_emergency(const char *text)
{
	static const char *const words[] = { "emergen", "notruf", "urgence", "e911" };

	for (size_t i = 0; i < COUNT(words); i++)
		if (strcasestr(text, words[i]) && !strcasestr(text, "non-") &&
		    !strcasestr(text, "non "))
			return true;
	return false;
}

/* Whether the pattern is made for the number: it has at most one wildcard, for a single digit. */
static bool is_made_for(const struct cm_pattern *p, const char *number)
{
	size_t wildcards = 0;

	if (p->n != strlen(number))
		return false;
	for (size_t i = 0; i < p->n; i++) {
		const uint32_t key = 1u << (number[i] - '0'), set = p->element[i].set;

		if (!(set & key) || p->element[i].many || p->element[i].optional)
			return false;
		wildcards += set != key;
	}
	return wildcards <= 1;
}

void sim_emergency_numbers(const struct sim_pattern *p, sim_number_found *add, void *arg)
{
	const bool named =
		p->emergency || says_emergency(p->description) || says_emergency(p->partition);
	const bool literal = p->emergency || !strpbrk(p->pattern, "X![?@");
	const char *macro = strchr(p->pattern, '@');
	char plain[DB_DN], number[DB_DN + 3];
	struct cm_pattern parsed;

	if (macro) { /* the North American plan, which is the default, has 911 */
		snprintf(number, sizeof(number), "%.*s911", (int)(macro - p->pattern), p->pattern);
		sim_pattern_instance(number, 0, plain);
		add(arg, plain, SIM_GUESSED);
	}
	if (macro || !cm_pattern_parse(&parsed, p->pattern))
		return;
	sim_pattern_instance(p->pattern, 0, plain);
	if (!p->blocked && *plain && (p->emergency || (named && literal && strlen(plain) <= 5)))
		add(arg, plain, p->emergency ? SIM_CERTAIN : SIM_GUESSED);
	for (size_t i = 0; parsed.n <= 4 && i < COUNT(emergency_numbers); i++)
		for (size_t k = 0; k < COUNT(access_codes); k++) {
			snprintf(number, sizeof(number), "%s%s", access_codes[k],
				 emergency_numbers[i]);
			/* 9112 and 8XXX are likely to be extensions, but 9.112 is not. */
			if (is_made_for(&parsed, number) &&
			    (!k || parsed.dot == 1 || !strcmp(plain, "9911")) &&
			    ((!p->blocked && (named || !p->translation)) ||
			     (i < UNAMBIGUOUS && literal)))
				add(arg, number,
				    !literal		       ? SIM_GUESSED
				    : i < UNAMBIGUOUS || named ? SIM_CERTAIN
							       : SIM_LITERAL);
		}
}

#define SAMPLE_DIGIT 5
#define LINES                                                                                      \
	" FROM device d JOIN devicenumplanmap m ON m.fkdevice = d.pkid JOIN numplan n "            \
	"ON n.pkid = m.fknumplan LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "

/* Each row is one JSON object. A database that cannot be read has no rows. */
static json_t *query(struct db *db, const char *sql, const char *parameter)
{
	sqlite3_stmt *s = NULL;
	json_t *rows = json_array();

	sqlite3_prepare_v2(db_sqlite(db), sql, -1, &s, NULL);
	sqlite3_bind_text(s, 1, parameter, -1, SQLITE_STATIC);
	while (sqlite3_step(s) == SQLITE_ROW)
		json_array_append_new(rows,
				      json_loads((const char *)sqlite3_column_text(s, 0), 0, NULL));
	sqlite3_finalize(s);
	return rows;
}

struct found {
	json_t *abilities;
	const char *partition;
};

static void add_number(const struct found *to, const char *ability, const char *number, size_t rank)
{
	sim_json_append(to->abilities, ability,
			json_pack("{s:s, s:s, s:i}", "number", number, "partition", to->partition,
				  "rank", (int)rank));
}

static void add_emergency(void *arg, const char *number, enum sim_certainty certainty)
{
	add_number(arg, "emergency", number, DB_DN * (certainty + 1) - strlen(number));
}

/* Most phones may dial the shortest full number, which is a local call. A number of any length, as for
 * 9.011!, is a worse sample, and one of less than 7 digits is probably on a tie line. */
static void add_outside(const struct found *to, const char *pattern)
{
	const size_t open = strcspn(pattern, "!");
	char filled[2 * DB_DN], number[DB_DN];

	snprintf(filled, sizeof(filled), "%.*s%s%s", (int)open, pattern,
		 pattern[open] ? "XXXXXX" : "", pattern + open);
	sim_pattern_instance(filled, SAMPLE_DIGIT, number);
	add_number(to, "out", number,
		   (strlen(number) < 7 ? 1
		    : pattern[open]
			    ? 2
			    : 3) * (size_t)DB_DN -
			   strlen(number));
}

/* Emergency Responder takes its calls at a route point with the number 911. */
json_t *sim_abilities(struct db *db)
{
	static const char sql[] =
		"SELECT json_object('pattern', n.dnorpattern, 'partition', p.name, 'text', "
		"n.description, 'usage', n.tkpatternusage, 'blocked', n.blockenable, 'marked', "
		"(SELECT value FROM rehomeaxl WHERE owner = n.pkid AND element = "
		"'isEmergencyServiceNumber')) FROM numplan n LEFT JOIN routepartition p ON p.pkid "
		"= n.fkroutepartition WHERE n.tkpatternusage IN (3, 5) OR n.dnorpattern = '911'";
	json_t *rows = query(db, sql, NULL), *all = json_pack("{s:[]}", "inside"), *row;

	for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
		const json_int_t usage = json_integer_value(json_object_get(row, "usage"));
		const size_t before = json_array_size(json_object_get(all, "emergency"));
		const struct sim_pattern p = { sim_json_string(row, "pattern"),
					       sim_json_string(row, "partition"),
					       sim_json_string(row, "text"),
					       usage == DB_USAGE_TRANSLATION,
					       *sim_json_string(row, "blocked") == 't',
					       *sim_json_string(row, "marked") == 't' };
		struct found to = { all, p.partition };

		sim_emergency_numbers(&p, add_emergency, &to);
		if (usage == DB_USAGE_ROUTE && !p.blocked && strpbrk(p.pattern, "X![") &&
		    json_array_size(json_object_get(all, "emergency")) == before)
			add_outside(&to, p.pattern);
	}
	json_decref(rows);
	return all;
}

void sim_abilities_add(json_t *abilities, struct db *db, const char *name, const char *user)
{
	static const char sql[] =
		"SELECT json_object('number', n.dnorpattern, 'partition', p.name, 'device', d.name,"
		" 'rank', 2 * (d.tkmodel = 73))" LINES "WHERE d.tkmodel IN (72, 73) AND d.pkid IN ("
		"SELECT fkdevice FROM applicationuserdevicemap JOIN applicationuser u ON u.pkid = "
		"fkapplicationuser WHERE u.name = ?1 UNION SELECT fkdevice FROM enduserdevicemap "
		"JOIN enduser u ON u.pkid = fkenduser WHERE u.userid = ?1) ORDER BY d.name";
	json_t *rows = query(db, sql, user), *row;
	char number[DB_DN];

	for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
		sim_pattern_instance(sim_json_string(row, "number"), SAMPLE_DIGIT, number);
		json_object_set_new(row, "number", json_string(number));
		json_object_set(abilities, name, rows);
	}
	json_decref(rows);
}

json_t *sim_callers(struct db *db)
{
	static const char sql[] =
		"SELECT json_object('device', d.name, 'number', ltrim(n.dnorpattern, '\\'), "
		"'index', min(m.numplanindex), 'partition', p.name, 'forwarded', (SELECT 't' FROM "
		"callforwarddynamic WHERE fknumplan = n.pkid AND (cfadestination <> '' OR "
		"cfavoicemailenabled = 't')), 'partitions', json((SELECT json_group_object(r.name, "
		"1) FROM callingsearchspacemember s JOIN routepartition r ON r.pkid = "
		"s.fkroutepartition WHERE s.fkcallingsearchspace IN (d.fkcallingsearchspace, "
		"n.fkcallingsearchspace_sharedlineappear))), 'rights', hex(json_array(d.tkmodel, "
		"d.fkdevicepool, d.fkcallingsearchspace, n.fkcallingsearchspace_sharedlineappear, "
		"d.tkdeviceprotocol, d.fkdialrules, d.mtprequired, d.fkmediaresourcelist, "
		"d.fksecurityprofile)))" LINES
		"WHERE d.tkclass = 1 AND d.tkmodel <> 72 GROUP BY d.name";

	return query(db, sql, NULL);
}

bool sim_caller_reaches(const json_t *caller, const json_t *number)
{
	const char *partition = sim_json_string(number, "partition");

	return !caller || !*partition ||
	       json_object_get(json_object_get(caller, "partitions"), partition);
}

const json_t *sim_best_number_by(const json_t *numbers, const json_t *caller,
				 sim_number_rank *rank_of, const void *arg)
{
	const json_t *best = NULL, *number;
	json_int_t highest = -1;

	for (size_t i = 0; (number = json_array_get(numbers, i)); i++) {
		json_int_t rank = rank_of(arg, number);

		rank += rank >= 0 && sim_caller_reaches(caller, number) ? INT_MAX : 0;
		best = rank > highest ? number : best;
		highest = MAX(rank, highest);
	}
	return best;
}

static json_int_t own_rank(const void *unused, const json_t *number)
{
	(void)unused;
	return json_integer_value(json_object_get(number, "rank"));
}

const json_t *sim_best_number(const json_t *numbers, const json_t *caller)
{
	return sim_best_number_by(numbers, caller, own_rank, NULL);
}
