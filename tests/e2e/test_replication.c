/* Stale nodes as real processes: their programs and interfaces use the node's replica. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"r() { \"$program\" \"$@\"; }\n"
	"fails() { if \"$@\" >out 2>&1; then false; fi; }\n"
	"await() { n=0; until \"$@\" >out 2>&1 && grep -q \"$wanted\" out; do\n"
	"  n=$((n + 1)); test $n -lt 600; sleep 0.05; done; }\n"
	"sql() { r shell --node \"$1\" -c \"run sql $2\"; }\n"
	"axl() { (eval \"$(r env sub)\"; curl -sS --noproxy '*' --cacert \"$REHOME_CA_FILE\" \\\n"
	"  -u \"$AXL_USERNAME:$AXL_PASSWORD\" -H 'Content-Type: text/xml' --data \\\n"
	"  \"<s:Envelope xmlns:s='http://schemas.xmlsoap.org/soap/envelope/'><s:Body>\\\n"
	"<a:$1 xmlns:a='http://www.cisco.com/AXL/API/12.5'><sql>$2</sql></a:$1></s:Body>\\\n"
	"</s:Envelope>\" \"https://$CUCM_ADDRESS:8443/axl/\"); }\n"
	"partitions='select name from routepartition'\n"
	"forwards='select cfadestination from callforwarddynamic'\n"
	"add=\"insert into routepartition (name) values\"\n";

START_TEST(rep_01_rep_03_rep_04_all_interfaces_of_a_stale_node_use_its_replica)
{
	rehome_write("lab.lua", "return { nodes = { 'pub', { 'sub', management = true } },\n"
				"groups = { s = { 'sub' } }, pools = { s = 's' },\n"
				"phones = { { 'SEP000000000001', count = 2, dn = '1001' },\n"
				"  { 'SEP000000000009', dn = '1009' } } }");
	rehome_script(functions,
		      "r admin create lab.db --topology lab.lua\n"
		      "r up --database lab.db\n"
		      "r break-replication sub\n"
		      "r admin add phone SEP000000000003 --pool s --model 7960\n"
		      "r admin add line SEP000000000003 1 1003\n"
		      "wanted='refus' await r why SEP000000000003\n"
		      "axl executeSQLUpdate \"$add ('Missed')\" | grep '<rowsUpdated>1<'\n"
		      "sql pub \"$partitions\" | grep Missed\n"
		      "sql sub \"$partitions\" >out; fails grep Missed out\n"
		      "axl executeSQLQuery \"$partitions\" >got; grep Response got\n"
		      "fails grep Missed got\n"
		      "r kill pub\n"
		      "fails r admin add partition Refused; grep 'publisher pub is down' out\n"
		      "fails r sql \"$add ('Refused')\"; grep 'publisher pub is down' out\n"
		      "fails sql sub \"$add ('Refused')\"; grep 'publisher pub is down' out\n"
		      "axl executeSQLUpdate \"$add ('Refused')\" | grep 'pub is down'\n"
		      "r phone 1001 forward 1002\n"
		      "wanted=1002 await sql sub \"$forwards\"\n"
		      "r sql \"$forwards\" >got; fails grep 1002 got\n"
		      "r start pub\n"
		      "replica=$(readlink -e \"$(find . -name replica-2)\")\n"
		      "for s in '' -wal -shm; do ln \"$replica$s\" kept.db$s; done\n"
		      "r repair-replication sub\n"
		      "ls \"$replica\"\n"
		      "r advance 11s\n"
		      "fails ls \"$replica\"*\n"
		      "cat kept.db kept.db-wal | grep -aq 'the node is catching up'\n"
		      "r sql \"$forwards\" | grep 1002\n"
		      "axl executeSQLQuery \"$partitions\" | grep Missed\n"
		      "r lock-database\n"
		      "r break-replication sub\n"
		      "r unlock-database\n"
		      /* Not 1003: the lock may have kept the CallManager from reading it yet. */
		      "r phone 1002 forward 1009\n"
		      "wanted=1009 await sql sub \"$forwards\"\n"
		      "r down\n"
		      "r sql --database lab.db \"$forwards\" | grep 1009\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(rep_01_rep_03_rep_04_all_interfaces_of_a_stale_node_use_its_replica,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_replication", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
