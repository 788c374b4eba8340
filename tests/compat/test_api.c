/* api.py, which scripts/abi runs, reports breaks that are planted in a Python package. */
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

#define API "python3 -S \"$SOURCE\"/tests/compat/api.py "

/* The check fails, and reports these lines and no others. */
static void reports(const char *arguments, const char *lines)
{
	rehome_write("expected", lines);
	released_sh("status=0; " API
		    "%s >report || status=$?; diff expected report; [ $status = 1 ]",
		    arguments);
}

/* Writes a small package that has each kind of fact, and its listing. */
static void write_package(void)
{
	released_sh("mkdir -p package/rehome");
	rehome_write("package/rehome/__init__.py", "from . import events\n"
						   "from .cluster import Call, Cluster, connect\n"
						   "__all__ = ['Call', 'connect', 'Cluster']\n");
	rehome_write("package/rehome/cluster.py",
		     "class Call: pass\n"
		     "def connect(): pass\n"
		     "class Cluster:\n"
		     "    def __init__(self, *, speed: int = 1): self.directory = ''\n"
		     "    def thaw(self, target): pass\n"
		     "    def heal(self, a, b): pass\n"
		     "    def status(self): pass\n"
		     "    def alarms(self): pass\n");
	rehome_write("package/rehome/events.py", "import dataclasses, typing\n"
						 "CallState = typing.Literal['IDLE']\n"
						 "@dataclasses.dataclass\n"
						 "class Dtmf:\n"
						 "    digits: str\n");
	rehome_write("package/rehome/pytest_plugin.py", "@pytest.fixture\ndef cluster(): pass\n");
	released_sh(API "python package >package.api");
}

START_TEST(breaks_of_the_python_package_are_reported_and_additions_are_not)
{
	write_package();
	released_sh(
		"cd package/rehome; sed -i \"s/'connect', //\" __init__.py; "
		"sed -i 's/def thaw/def melt/; s/speed: int = 1/speed: int = 2/;"
		" s/def heal(self, a/def heal(self, x/; s/def status(self/&, required/;"
		" s/def alarms(self/&, optional=0/; s/self.directory =/self.folder =/' cluster.py; "
		"sed -i 's/^    digits: str/    digits: int\\n    added: str/;"
		" s/^CallState = typing.Literal./&\"ADDED\", /' events.py; "
		"sed -i 's/^def cluster/def lab/' pytest_plugin.py");
	reports("python package package.api",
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
		SUITE_CASE_WITH(breaks_of_the_python_package_are_reported_and_additions_are_not,
				released_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "compat/test_api", cases, sizeof(cases) / sizeof(cases[0]));
}
