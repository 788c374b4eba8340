/* CTIDbAccess - the CTIManager's questions to the database, served outside the program: what a user
 * may, which devices he controls, what a device is. */
#include "ctimanager/process.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/db/db_message.h"
#include "common/db/db_name.h"
#include "common/db/db_phone_rights.h"

/* Device names of one answer, and their bytes; a list goes page by page. */
#define PAGE_MAX   1024
#define PAGE_BYTES (SDL_SIGNAL_MAX - 4096)
#define PER_NAME   4 /* bytes around each, in a signal */
#define PER_INFO   5

static void serve_init(struct db *db, struct sdl_answer *a)
{
	struct db_error err = { 0 };
	DbInitRes res;

	db_init_answer(db, &res, &err);
	sdl_answer(a, SIG_DbInitRes, &res);
}

static int count_device(void *arg, const char *device)
{
	uint32_t *n = arg;

	(void)device;
	++*n;
	return 0;
}

static void serve_settings(struct db *db, const CtiUserSettingsReq *req, struct sdl_answer *a)
{
	CtiUserSettingsRes res = CTI_USER_SETTINGS_RES__INIT;
	struct db_error err;
	struct db_user user = { 0 };
	struct db_missing_group missing[DB_PHONE_GROUPS_N] = { 0 };
	char *groups[DB_PHONE_GROUPS_N];
	int rc = db ? db_user_by_id(db, req->user, &user, &err) : DB_EMISSING;

	res.async_response = req->async_response;
	res.has_devices = rc == 0 && req->count_devices;
	if (res.has_devices)
		rc = db_each_controlled_after(db, req->user, NULL, count_device, &res.devices,
					      &err);
	if (rc == 0)
		rc = db_missing_groups(db, req->user, NULL, missing, &err);
	res.missing_group = groups;
	for (int i = 0; i < rc && i < DB_PHONE_GROUPS_N; i++)
		groups[res.n_missing_group++] = (char *)(uintptr_t)missing[i].group;
	if (rc == DB_ENOTFOUND)
		res.result = CTIERR_DIRECTORY_LOGIN_FAILED;
	else if (rc < 0)
		res.result = CTIERR_DIRECTORY_TEMPORARY_UNAVAILABLE;
	res.has_cti_enabled = res.has_super_provider = res.has_park_monitoring = true;
	res.has_modify_calling_number = res.has_srtp_key_material = res.has_secure_connection =
		true;
	res.cti_enabled = (user.groups & DB_GROUP_CTI_ENABLED) != 0;
	res.super_provider = (user.groups & DB_GROUP_CONTROL_ALL) != 0;
	res.park_monitoring = (user.groups & DB_GROUP_PARK_MONITORING) != 0;
	res.modify_calling_number = (user.groups & DB_GROUP_CALLING_NUMBER) != 0;
	res.srtp_key_material = (user.groups & DB_GROUP_SRTP_KEYS) != 0;
	res.secure_connection = (user.groups & DB_GROUP_SECURE_CONNECTION) != 0;
	sdl_answer(a, SIG_CtiUserSettingsRes, &res);
}

static void serve_device(struct db *db, const CtiDbDeviceReq *req, struct sdl_answer *a)
{
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;
	struct db_error err = { .text = "there is no database" };
	struct db_device dev;
	struct db_device_config config;
	struct db_missing_group missing[DB_PHONE_GROUPS_N];
	int rc = db ? db_find_device(db, req->device, &dev, &err) : DB_EMISSING;
	int controls = 0, by_login = 0, lacks = 0;

	res.cookie = req->cookie;
	res.name = req->device;
	if (rc == 0) {
		controls = db_controls(db, req->user, dev.name, &err);
		if (!controls && dev.logged_in)
			controls = by_login = db_controls_by_login(db, req->user, dev.name, &err);
		if (controls >= 0)
			lacks = db_missing_groups(db, req->user, dev.name, missing, &err);
		if (controls < 0 || lacks < 0)
			rc = controls < 0 ? controls : lacks;
		else if (req->describe || req->mobility || dev.extension_mobility)
			rc = db_device_info(db, dev.name, PAGE_BYTES, &res.info, &err);
		if (rc < 0)
			db_device_free(&dev);
	}
	res.result = db_result(rc);
	if (rc < 0) {
		res.text = err.text;
		sdl_answer(a, SIG_CtiDbDeviceRes, &res);
		return;
	}
	db_device_config_make(&config, &dev);
	res.has_controlled = true;
	res.controlled = controls > 0;
	res.device = &config.message;
	res.missing_group = lacks ? missing[0].text : NULL;
	if (lacks && res.info)
		res.info->has_restricted = res.info->restricted = true;
	if (by_login && res.info)
		res.info->has_by_login = res.info->by_login = true;
	if (req->describe)
		res.device->n_line = res.device->n_dial_rule = 0;
	if (!sdl_answer(a, SIG_CtiDbDeviceRes, &res)) {
		res.device = NULL;
		res.result = DB_RESULT__DB_ERROR;
		res.text = DB_DEVICE_TOO_LONG;
		sdl_answer(a, SIG_CtiDbDeviceRes, &res);
	}
	free(res.info);
	db_device_config_free(&config);
	db_device_free(&dev);
}

struct page {
	struct db *db;
	bool describe;
	const char *user;
	DeviceInfo *info[PAGE_MAX];
	char *name[PAGE_MAX];
	size_t n, max, bytes;
	bool more;
};

static void restrict_phone(void *arg, const char *phone, const char *model, unsigned groups)
{
	DeviceInfo *info = arg;

	(void)phone;
	(void)model;
	(void)groups;
	info->has_restricted = info->restricted = true;
}

static int add_to_page(void *arg, const char *device)
{
	struct page *p = arg;
	size_t bytes = strlen(device) + PER_NAME;
	DeviceInfo *info = NULL;
	struct db_error err;
	int rc = p->describe ? db_device_info(p->db, device, PAGE_BYTES, &info, &err) : 0;

	if (info && info->kind == DEVICE_CLASS__PHONE)
		rc = db_each_barred_phone(p->db, p->user, device, restrict_phone, info, &err);
	if (rc >= 0 && info && info->login_user &&
	    (rc = db_controls(p->db, p->user, device, &err)) == 0)
		info->has_by_login = info->by_login = true;
	if (rc < 0) {
		free(info);
		return rc;
	}
	if (info)
		bytes += device_info__get_packed_size(info) + PER_INFO;
	p->more = p->n == p->max || (p->n && p->bytes + bytes > PAGE_BYTES);
	if (p->more) {
		free(info);
		return 1;
	}
	p->info[p->n] = info;
	p->name[p->n] = strdup(device);
	if (!p->name[p->n++])
		abort();
	p->bytes += bytes;
	return 0;
}

static void serve_device_list(struct db *db, const CtiDbDeviceListReq *req, struct sdl_answer *a)
{
	CtiDbDeviceListRes res = CTI_DB_DEVICE_LIST_RES__INIT;
	struct page page = { .db = db, .describe = req->describe, .user = req->user };
	struct db_error err;
	int rc;

	page.max = req->page && req->page < PAGE_MAX ? req->page : PAGE_MAX;
	rc = db ? db_each_controlled_after(db, req->user, req->after, add_to_page, &page, &err)
		: DB_EMISSING;
	res.cookie = req->cookie;
	res.result = db_result(rc);
	res.more = page.more;
	res.name = page.name;
	res.n_name = page.n;
	res.info = page.info;
	res.n_info = page.describe ? page.n : 0;
	sdl_answer(a, SIG_CtiDbDeviceListRes, &res);
	for (size_t i = 0; i < page.n; i++) {
		free(page.name[i]);
		free(page.info[i]);
	}
}

/* Nothing else is asked within the program, and nobody outside reaches a served type. */
static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	switch (request->number) {
	case SIG_DbInitReq:
		serve_init(resource, a);
		break;
	case SIG_CtiUserSettingsReq:
		serve_settings(resource, request->msg, a);
		break;
	case SIG_CtiDbDeviceReq:
		serve_device(resource, request->msg, a);
		break;
	case SIG_CtiDbDeviceListReq:
		serve_device_list(resource, request->msg, a);
		break;
	}
}

const struct sdl_type ctim_cti_db_access = {
	.name = "CTIDbAccess",
	.number = CTIM_DB_ACCESS,
	.serve = serve,
};
