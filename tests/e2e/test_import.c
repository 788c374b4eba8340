/* `rehome import`, and `rehome admin import` with the files of Bulk Administration and spreadsheets. */
#include <stdlib.h>

#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"admin() { rehome admin --database x.db \"$@\"; }\n"
	"import() { rehome import --database x.db \"$@\"; }\n"
	"refused() {\n"
	"  want=$1; shift; status=0; (set +x; \"$@\" >said 2>&1) || status=$?\n"
	"  cat said; test $status = 2; grep -q \"$want\" said\n"
	"}\n"
	"cp -r \"$SOURCE/docs/examples/three-sites\" export\n";

static void set_up(void)
{
	char source[PATH_MAX];

	ck_assert_ptr_nonnull(realpath(".", source));
	setenv("SOURCE", source, 1);
	rehome_set_up();
}

START_TEST(folders_and_archives_give_the_same_database)
{
	rehome_script(
		functions,
		"import export --verbose >out; grep '^phone  *39 ' out; grep 'x.db: created' out\n"
		"grep 'region.csv' out\n"
		"test \"$(ls x.db*)\" = x.db; cp x.db before\n"
		"printf '\\0\\5\\26\\7' >export/._phone.csv\n"
		"iconv -f UTF-8 -t UTF-16 export/css.csv >css; mv css export/css.csv\n"
		"for f in BE:partition LE:devicepool; do\n"
		"  iconv -f UTF-8 -t UTF-16${f%:*} export/${f#*:}.csv >f; mv f export/${f#*:}.csv\n"
		"done\n"
		"echo '```' >>export/callpark.csv\n"
		"tar cf flat.tar -C export .; tar czf nested.tgz export; gzip -k export/phone.csv\n"
		"python3 -m zipfile -c all.zip export; cp export/enduser.csv Book1.txt\n"
		"for e in flat.tar nested.tgz all.zip export/phone.csv.gz Book1.txt; do\n"
		"  import $e | grep 'x.db: already up to date'\n"
		"done\n"
		"mkdir -p export/1/2/3/4/5; ln -s 1 export/link; import export --verbose >out\n"
		"for listed in 'temporary: ._phone.csv' 'not read: 5' 'not followed: link'; do\n"
		"  grep \"$listed\" out\n"
		"done\n"
		"import - --json <nested.tgz | grep '\"modified\": false'; cmp x.db before\n");
}
END_TEST

START_TEST(failed_and_dry_runs_touch_no_file)
{
	rehome_script(
		functions,
		"import export --dry-run | grep 'would be created'\n"
		"cp -r export bad; sed -i '2s/,HL-Agents/,HL@None/' bad/huntpilot.csv\n"
		"refused 'huntpilot.csv: row 1 (line 2), column 11 (HUNT LIST 1)' import bad\n"
		"test -z \"$(ls | grep x.db)\"\n"
		"rehome admin create x.db --topology three-nodes\n"
		"for old in '' \"$SOURCE\"/tests/compat/68d249a/cluster.db; do\n"
		"  [ -z \"$old\" ] || cat \"$old\" >x.db\n"
		"  cp x.db before\n"
		"  refused 'may have been added in Rehome' import export\n"
		"  import export --dry-run --merge | grep 'would be updated'\n"
		"  refused 'Nothing was imported' import bad --merge\n"
		"  cmp x.db before; test \"$(ls x.db*)\" = x.db\n"
		"done\n"
		"import export --replace | grep 'x.db: updated.* removed'\n");
}
END_TEST

START_TEST(damaged_and_oversized_input_is_refused)
{
	rehome_script(
		functions,
		"refused 'No such file' import none.tar\n"
		"refused 'nothing to import' import export/region.csv\n"
		"head -1 export/phone.csv >phone.csv; refused 'has no rows' import phone.csv\n"
		"printf 'ROUTE PATTERN\\n9.@\\n' >r.csv; refused 'were skipped' import r.csv\n"
		"tar czf all.tgz export; head -c 1500 all.tgz >cut.tgz\n"
		"refused 'damaged or incomplete' import cut.tgz\n"
		"tar cf - -C export server.csv css.csv | head -c 1024 >cut.tar\n"
		"refused 'its end is missing' import cut.tar\n"
		"mkdir big; truncate -s 600M big/phone.csv; refused '512 MiB' import big\n"
		"tar cf - big | head -c 10240 | gzip >bomb.tgz; refused '512 MiB' import bomb.tgz\n"
		"yes '' | head -n 2100000 | gzip >phone.csv.gz\n"
		"refused '2,000,000 rows' import phone.csv.gz\n"
		"head -c 30M /dev/zero | tr '\\0' x | gzip >region.csv.gz\n"
		"refused '500 times' import region.csv.gz\n"
		"touch '[Content_Types].xml'; python3 -m zipfile -c a.xlsx '[Content_Types].xml'\n"
		"refused 'save the sheet as CSV' import a.xlsx\n"
		"test ! -e x.db; echo text >x.db; refused 'database' import export; grep text "
		"x.db\n");
}
END_TEST

START_TEST(admin_import_takes_bat_headings_and_spreadsheet_forms)
{
	rehome_script(
		functions,
		"rehome admin create x.db --topology three-nodes\n"
		"printf 'MAC ADDRESS,DEVICE POOL,DIRECTORY NUMBER 1\\n"
		"001122AABBCC,devices,2001\\n' >p.csv\n"
		"admin import phone p.csv >out; grep 'phones: 1 added' out\n"
		"admin show phone SEP001122AABBCC | grep 1:2001\n"
		"refused 'use --update' admin import phone p.csv\n"
		"cat p.csv | admin import phone --update --json | grep '\"summary\"'\n"
		"printf 'USER ID,PASSWORD,CONTROLLED DEVICE 1\\ndesk1,x,SEP001122AABBCC\\n' "
		">u.csv\n"
		"refused \"'PASSWORD' is unknown\" admin import enduser u.csv\n"
		"cut -d, -f1,3 u.csv | admin import enduser\n"
		"admin list controlled | grep 'desk1 *SEP001122AABBCC'\n"
		"printf "
		"'sep=;\\r\\nName\\r\\nNAME;Model;Pool;Description;allowcticontrolflag\\r\\n;;"
		"\\r\\n"
		"SEP9;7960.0;devices;B\\374ro;FALSE\\r\\n' >own.csv\n"
		"admin import phone own.csv; admin list phone | grep 'SEP9 .*7960 .*B\u00fcro'\n"
		"printf 'name,model,pool\\nSEP8,7960,devices\\nTotal,7960,\\n' >total.csv\n"
		"refused 'total row' admin import phone total.csv\n"
		"printf 'dnorpattern,description\\n1.40856E+10,\\n' >n.csv\n"
		"refused 'column 1 (dnorpattern).*scientific' admin import number n.csv\n");
}
END_TEST

START_TEST(admin_changes_define_placeholders_and_sql_reads_the_file)
{
	rehome_script(functions,
		      "left() { rehome sql --database x.db --json 'select name from "
		      "rehomeplaceholder'; }\n"
		      "printf 'Device Name,Device Pool,CSS\\nSEP1,Pool,Space\\n' >phone.csv\n"
		      "import phone.csv; admin change searchspace Space --name Other\n"
		      "left | grep Other; left | grep Pool\n"
		      "admin change devicepool Pool --fkcallmanagergroup Default\n"
		      "admin add node real; admin add groupmember Default real 1\n"
		      "rehome sql --database x.db 'update device set fkcallingsearchspace = null'\n"
		      "admin remove searchspace Other\n"
		      "test \"$(left | grep name)\" = '{\"name\": \"ccm1\"}'\n"
		      "printf 'NAME,MEMBER 1\\nDefault,CM_real\\n' >group.csv\n"
		      "import group.csv | grep 'removed: ccm1'; test \"$(left)\" = '[]'\n"
		      "cat \"$SOURCE\"/tests/compat/68d249a/cluster.db >x.db; cp x.db before\n"
		      "rehome sql --database x.db 'select tabname from systables' | grep numplan\n"
		      "cmp x.db before\n"
		      "rehome import --headings | grep '[*] PARAM NAME | PARAMETER NAME'\n");
}
END_TEST

START_TEST(the_audit_does_not_judge_a_sip_profile_that_the_export_omits)
{
	rehome_script(functions,
		      "printf 'NAME,SEND OPTIONS PING FOR DEFAULT TRUNK SERVICE TYPE\\nOwn,f\\n' "
		      ">sipprofile.csv\n"
		      "printf 'DEVICE NAME,SIP PROFILE,DESTINATION ADDRESS 1\\n"
		      "T1,Own,127.0.0.91\\nT2,Stock,127.0.0.92\\n' >trunk.csv\n"
		      "printf 'Device Name,DN\\nSEP1,1\\n' >phone.csv; tar cf all.tar *.csv; "
		      "import all.tar\n"
		      "rehome audit --database x.db --no-report >out || true\n"
		      "test \"$(grep -o 'T. has no OPTIONS' out)\" = 'T1 has no OPTIONS'\n"
		      "grep 'OPTIONS ping (T2)' out\n");
}
END_TEST

START_TEST(invalid_rows_are_skipped_on_request_and_the_summary_starts_with_the_result)
{
	rehome_script(
		functions,
		"printf 'Device Name,Device Pool,Directory Number 1\\nSEP1,DP-Wset,3901\\n"
		"SEP2,DP-West,39 02\\n' >export/site.csv\n"
		"printf 'Handset,Room\\nSEP3,12\\n' >export/Book1.csv; touch export/more.zip\n"
		"refused 'site.csv: row 2 .* use --skip-invalid' import export; test ! -e x.db\n"
		"import export --skip-invalid >out\n"
		"head -1 out | grep '^x.db: created; .* 1 invalid row left out, 1 placeholder'\n"
		"grep 'site.csv: row 2 (line 3), column 3 (Directory Number 1)' out\n"
		"grep \"did you mean 'DP-West'\" out; grep Book1.csv out; grep more.zip out\n"
		"test -z \"$(grep 'region.csv\\|Ignored columns' out)\"\n"
		"tail -1 out | grep -x 'Next: rehome audit --database x.db'\n"
		"cp x.db before; import export --skip-invalid --verbose | grep region.csv\n"
		"cmp x.db before; sed -i 2d export/site.csv\n"
		"refused 'no valid row' import export/site.csv --skip-invalid; cmp x.db before\n"
		"printf 'name,MAC Address,Device Pool\\nSEP4,001122AABBCC,DP-West\\n' |\n"
		"  admin import phone | grep 'MAC addresses'\n");
}
END_TEST

START_TEST(text_in_any_script_is_kept_whole_or_refused)
{
	rehome_script(
		functions,
		"long=$(printf '\u96fb%.0s' $(seq 128)); name=$(printf '\u96fb%.0s' $(seq 43))\n"
		"row() { printf 'MAC ADDRESS,DEVICE POOL,DIRECTORY NUMBER 1,%s\\n"
		"001122AABBCC,devices,2001,%s\\n' \"$@\" >p.csv; }\n"
		"rehome admin create x.db --topology three-nodes\n"
		"row 'ALERTING NAME 1' $name; refused '128 bytes' admin import phone p.csv\n"
		"row DESCRIPTION a$long; refused '128 characters' admin import phone p.csv\n"
		"row DESCRIPTION $long; admin import phone p.csv\n"
		"admin change number 2001 --description $long\n"
		"refused '128 characters' admin change number 2001 --description a$long\n"
		"rehome save --database x.db x.lua; test $(grep -o $long x.lua | wc -l) = 2\n"
		"rehome apply x.lua --database x.db --check\n"
		"rehome admin create y.db --topology x.lua\n"
		"rehome admin --database y.db export phone | grep $long\n"
		"sed s/$long/a$long/ x.lua >y.lua\n"
		"refused '128 characters' rehome apply y.lua --database x.db\n");
}
END_TEST

START_TEST(files_that_are_not_read_are_named_and_delete_nothing)
{
	rehome_script(functions,
		      "import export; chmod -R u+w export\n"
		      "printf 'Device Name,Description\\nSEP1,x\\n' >export/changes.csv\n"
		      "import export | grep 'import it separately: changes.csv'\n"
		      "rm export/header.txt; mv export/routepattern.csv export/routepattern.xlsx\n"
		      "refused '911.* saved in another format' import export\n");
}
END_TEST

START_TEST(a_running_cluster_sees_an_import)
{
	rehome_script(functions,
		      "rehome admin create x.db --topology three-nodes\n"
		      "rehome up --database x.db\n"
		      "printf 'Device Name,Device Pool,Device Type,Directory Number 1,CSS\\n"
		      "SEP9,devices,Cisco 8845,2001,New\\n' >phone.csv\n"
		      "import phone.csv | grep 'x.db: updated'\n");
	rehome_until(-1, "phone SEP9 show", "registered at");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(folders_and_archives_give_the_same_database),
		CASE(failed_and_dry_runs_touch_no_file),
		CASE(damaged_and_oversized_input_is_refused),
		CASE(admin_import_takes_bat_headings_and_spreadsheet_forms),
		CASE(admin_changes_define_placeholders_and_sql_reads_the_file),
		CASE(the_audit_does_not_judge_a_sip_profile_that_the_export_omits),
		CASE(invalid_rows_are_skipped_on_request_and_the_summary_starts_with_the_result),
		CASE(text_in_any_script_is_kept_whole_or_refused),
		CASE(files_that_are_not_read_are_named_and_delete_nothing),
		CASE(a_running_cluster_sees_an_import),
	};

	return suite_main(argc, argv, "e2e/test_import", cases, sizeof(cases) / sizeof(cases[0]));
}
