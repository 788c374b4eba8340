/* WebDialer as the clients of CUCM call it, behind the management service. */
#include "tests/lib/interop.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)

static const char topology[] =
	"return {\n"
	"nodes = { { 'ccm1', webdialer = true } },\n"
	"groups = { devices = { 'ccm1' } }, pools = { devices = 'devices' },\n"
	"partitions = { 'Sales', 'Support' },\n"
	"search_spaces = { Sales = { 'Sales' }, Support = { 'Support' } },\n"
	"phones = {\n"
	"  { 'SEP000000000001', model = 7960, lines = { { dn = '1001' },\n"
	"    { dn = '2001', partition = 'Sales', css = 'Sales' },\n"
	"    { dn = '2001', partition = 'Support', css = 'Support' },\n"
	"    { dn = '\\\\+14085550100', partition = 'Sales' } } },\n"
	"  { 'SEP000000000002', lines = { { dn = '1002' }, { dn = '3001', partition = 'Sales' },\n"
	"    { dn = '3002', partition = 'Support' } } } },\n"
	"users = { ada = { password = 'lovelace', devices = { 'SEP000000000001' } },\n"
	"  crm = { application = true, password = 'secret' } },\n"
	"}\n";

START_TEST(app_06_clients_of_cucm_make_calls_by_soap_and_by_form)
{
	rehome_write("desk.lua", topology);
	DONE("up %s/desk.lua --management", rehome_place);
	DONE("admin add membership crm 'Standard EM Authentication Proxy Rights'");
	interop_run("webdialer.py", "");
	rehome_says("done");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(app_06_clients_of_cucm_make_calls_by_soap_and_by_form,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_webdialer_clients", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
