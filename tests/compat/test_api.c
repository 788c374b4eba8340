/* api.py, which scripts/abi runs, reports breaks that are planted in the released clients. */
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

#define API "python3 -S \"$SOURCE\"/tests/compat/api.py "

static void set_up(void)
{
	rehome_set_up();
	released_enter("8c779bb5");
}

/* The check fails, and reports these lines and no others. */
static void reports(const char *arguments, const char *lines)
{
	rehome_write("expected", lines);
	released_sh("status=0; " API
		    "%s >report || status=$?; diff expected report; [ $status = 1 ]",
		    arguments);
}

START_TEST(breaks_of_the_jar_are_reported)
{
	rehome_write(
		"plant.py",
		"import zipfile\n"
		"edits = {'Connection': (b'\\3\\0\\0\\0\\x32', b'\\3\\0\\0\\0\\x63'),\n"
		"         'JtapiPeer': (b'getServices', b'getServicez'),\n"
		"         'JtapiPeerFactory': (b'(Ljava/lang/String;)Ljavax', "
		"b'(Ljava/lang/Object;)Ljavax'),\n"
		"         'events/ProvShutdownEv': (b'\\0\\2ID', b'\\0\\2Id')}\n"
		"old = zipfile.ZipFile('jtapi.jar')\n"
		"with zipfile.ZipFile('broken.jar', 'w') as new:\n"
		"  for name in set(old.namelist()) - {'CiscoJtapiVersion.class'}:\n"
		"    edit = edits.get(name[len('javax/telephony/'):-len('.class')], (b'', b''))\n"
		"    new.writestr(name, old.read(name).replace(*edit))\n");
	released_sh("python3 -S plant.py");
	reports("java broken.jar java.api",
		"removed: CiscoJtapiVersion\n"
		"removed or changed: javax/telephony/Connection: static final ALERTING I = 50\n"
		"removed or changed: javax/telephony/JtapiPeer: getServices ()[Ljava/lang/String;\n"
		"removed or changed: javax/telephony/JtapiPeerFactory: static getJtapiPeer "
		"(Ljava/lang/String;)Ljavax/telephony/JtapiPeer; throws "
		"javax/telephony/JtapiPeerUnavailableException\n"
		"removed or changed: javax/telephony/events/ProvShutdownEv: static final ID I = "
		"114\n");
}
END_TEST

START_TEST(breaks_of_the_python_package_are_reported_and_additions_are_not)
{
	released_sh(
		"tar -xmf python.tar.xz; cd rehome; sed -i 's/\"connect\", //' __init__.py; "
		"sed -i 's/def thaw/def melt/; s/speed: int = 1/speed: int = 2/;"
		" s/def heal(self, a/def heal(self, x/; s/def status(self/&, required/;"
		" s/def alarms(self/&, optional=0/; s/self.directory =/self.folder =/' cluster.py; "
		"sed -i 's/^    digits: str/    digits: int\\n    added: str/;"
		" s/^CallState = Literal./&\"ADDED\", /' events.py; "
		"sed -i 's/^def cluster/def lab/' pytest_plugin.py");
	reports("python . python.api",
		"removed or changed: rehome.Cluster: __init__() takes keyword speed=1\n"
		"removed or changed: rehome.Cluster: attribute directory\n"
		"removed or changed: rehome.Cluster: heal() takes argument 1 a\n"
		"removed or changed: rehome.Cluster: status() requires 1\n"
		"removed or changed: rehome.Cluster: thaw() requires 2\n"
		"removed or changed: rehome.Cluster: thaw() takes argument 0 self\n"
		"removed or changed: rehome.Cluster: thaw() takes argument 1 target\n"
		"removed: rehome.connect\n"
		"removed or changed: rehome.events.Dtmf: field digits can be str\n"
		"removed or changed: rehome.pytest_plugin: fixture cluster\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(breaks_of_the_jar_are_reported, set_up, rehome_tear_down),
		SUITE_CASE_WITH(breaks_of_the_python_package_are_reported_and_additions_are_not,
				set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "compat/test_api", cases, sizeof(cases) / sizeof(cases[0]));
}
