/* Keys that an administrator makes, renews and removes on a running cluster, and applications that connect
 * with them (GRP-06). */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)

static char key[300], second[300];

static void up(void)
{
	rehome_set_up();
	DONE("up three-nodes");
	snprintf(key, sizeof(key), "%s/ivr.key", rehome_place);
	snprintf(second, sizeof(second), "%s/second.key", rehome_place);
	DONE("admin change userkey ivr --file %s", key);
	rehome_says("user's key ivr: changed");
}

static void is_refused(const char *app, const char *file, const char *because)
{
	ck_assert_int_eq(
		rehome_run("start-app %s --user ivr --key %s --ctimanagers ccm1,ccm2", app, file),
		1);
	rehome_says(because);
}

static void is_in(const char *app, const char *file)
{
	DONE("start-app %s --user ivr --key %s --ctimanagers ccm1,ccm2", app, file);
	ck_assert_str_eq(rehome_output, "");
}

static mode_t mode_of(const char *path)
{
	struct stat st;

	ck_assert_int_eq(stat(path, &st), 0);
	return st.st_mode & 07777;
}

static void secret_of(const char *path, char *secret, int size)
{
	FILE *f = fopen(path, "re");

	ck_assert(f && fgets(secret, size, f) && fgets(secret, size, f));
	secret[strcspn(secret, "\n")] = '\0';
	fclose(f);
}

START_TEST(grp_06_an_application_connects_with_the_key_file_that_an_administrator_made)
{
	ck_assert_uint_eq(mode_of(key), 0600);
	is_in("one", key);
	DONE("app one open CTIP_6001");
}
END_TEST

START_TEST(grp_06_a_renewed_key_ends_the_session_of_the_old_one_and_the_old_one_is_refused)
{
	is_in("one", key);
	DONE("admin change userkey ivr --file %s", second);
	is_refused("two", key,
		   "USER_NOT_AUTH_FOR_SECURITY, the CTIManager of node 2 does not know this key");
	is_in("three", second);
	DONE("alarms");
	rehome_says("CtiProviderClosePeerCertExpired: %[LoginUserId=ivr]");
}
END_TEST

START_TEST(grp_06_a_removed_key_is_refused)
{
	DONE("admin remove userkey ivr");
	DONE("admin list userkey");
	ck_assert(!rehome_said("ivr"));
	is_refused("one", key, "does not know this key");
	is_refused("two", "ivr", "there is no key 'ivr'; it is not in");
	ck_assert_int_eq(rehome_run("admin remove userkey ivr"), 2);
	DONE("admin add userkey ivr --file %s", second);
	is_in("three", second);
}
END_TEST

START_TEST(grp_06_the_key_of_another_user_is_no_better_than_a_wrong_password)
{
	DONE("admin add applicationuser acd --password secret --usergroups 'Standard CTI Enabled'");
	DONE("admin add userkey acd --file %s", second);
	is_refused("one", second, "DIRECTORY_LOGIN_FAILED");
	DONE("start-app two --user acd --password secret --key %s", second);
}
END_TEST

START_TEST(grp_06_a_user_does_not_inherit_the_key_of_a_former_one_of_his_name)
{
	DONE("admin add applicationuser acd --password secret --usergroups 'Standard CTI Enabled'");
	DONE("admin add userkey acd --file %s", second);
	DONE("admin remove applicationuser acd");
	DONE("admin add applicationuser acd --password other --usergroups 'Standard CTI Enabled'");
	rehome_says("warning: the key of the former user acd has been revoked");
	ck_assert_int_ne(rehome_run("start-app two --user acd --password other --key %s", second),
			 0);
	rehome_says("does not know this key");
}
END_TEST

START_TEST(a_key_file_that_cannot_be_used_is_named_with_what_is_wrong)
{
	char none[300];

	snprintf(none, sizeof(none), "%s/none.key", rehome_place);
	is_refused("a", none, "none.key cannot be read: No such file or directory");
	ck_assert_int_eq(chmod(key, 0644), 0);
	is_refused("b", key, "ivr.key can be read by others (mode 0644); 'chmod 600'");
	ck_assert_int_eq(chmod(key, 0600), 0);
	rehome_write("none.key", "hello\nworld\n");
	ck_assert_int_eq(chmod(none, 0600), 0);
	is_refused("c", none, "none.key is no key file: that has two lines of 40 characters");
	is_refused("d", rehome_place, "is no file");
	snprintf(none, sizeof(none), "%s/%0180d", rehome_place, 0);
	is_refused("f", none, "USER_NOT_AUTH_FOR_SECURITY");
	rehome_script("", "\"$program\" start-app e --user ivr --key ./ivr.key");
}
END_TEST

START_TEST(secrets_are_written_to_their_file_alone_and_over_nothing)
{
	char secret[100];

	secret_of(key, secret, sizeof(secret));
	ck_assert_uint_eq(strlen(secret), 40);
	DONE("admin show userkey ivr");
	ck_assert(!rehome_said(secret));
	DONE("admin list userkey --json");
	ck_assert(!rehome_said(secret));
	snprintf(second, sizeof(second), "grep -rqF '%s' %s --exclude=ivr.key", secret,
		 rehome_place);
	ck_assert_int_ne(system(second), 0);
	ck_assert_int_eq(rehome_run("admin change userkey ivr --file %s", key), 2);
	rehome_says("already exists and will not be overwritten");
	ck_assert_int_eq(rehome_run("admin change userkey ivr --file /proc/ivr.key"), 2);
	is_in("one", key); /* nothing was renewed */
}
END_TEST

START_TEST(keys_are_for_users_that_there_are_and_once)
{
	ck_assert_int_eq(rehome_run("admin add userkey ivr --file %s", second), 2);
	rehome_says("'rehome admin change userkey ivr --file FILE' replaces it");
	ck_assert_int_eq(rehome_run("admin add userkey nobody --file %s", second), 2);
	rehome_says("There is no user 'nobody'");
	ck_assert_int_eq(rehome_run("admin change userkey ivr --file ''"), 2);
	ck_assert_int_ne(access(second, F_OK), 0);
}
END_TEST

START_TEST(grp_06_a_nodes_key_is_renewed_with_its_programs)
{
	DONE("admin list nodekey");
	rehome_says("ccm3");
	ck_assert_int_eq(rehome_run("admin add nodekey ccm1"), 2);
	DONE("admin remove nodekey ccm1");
	DONE("admin add nodekey ccm1");
	rehome_says("restart the programs of ccm1 to use the new key");
	DONE("kill ccm1:ctimanager");
	DONE("start ccm1:ctimanager");
	DONE("start-app one --user ivr --key %s --ctimanagers ccm1", key);
	ck_assert_str_eq(rehome_output, "");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(grp_06_an_application_connects_with_the_key_file_that_an_administrator_made),
		CASE(grp_06_a_renewed_key_ends_the_session_of_the_old_one_and_the_old_one_is_refused),
		CASE(grp_06_a_removed_key_is_refused),
		CASE(grp_06_the_key_of_another_user_is_no_better_than_a_wrong_password),
		CASE(grp_06_a_user_does_not_inherit_the_key_of_a_former_one_of_his_name),
		CASE(a_key_file_that_cannot_be_used_is_named_with_what_is_wrong),
		CASE(secrets_are_written_to_their_file_alone_and_over_nothing),
		CASE(keys_are_for_users_that_there_are_and_once),
		CASE(grp_06_a_nodes_key_is_renewed_with_its_programs),
	};

	return suite_main(argc, argv, "e2e/test_key_files", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
