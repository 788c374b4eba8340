/* The list of schema versions. Append to it; never edit an entry or its SQL files. */
#include "common/db/db_schema.h"

static const char version_2[] =
#include "schema.sql.inc"

#include "constraints.sql.inc"

#include "rows.sql.inc"
	;

static const char version_3[] = ""
#include "version_3_devices.sql.inc"

#include "version_3_patterns.sql.inc"

#include "version_3_hunt.sql.inc"

#include "version_3_catalog.sql.inc"
	;

static const char version_4[] = ""
#include "version_4_access.sql.inc"

#include "version_4_change.sql.inc"

#include "version_4_axl.sql.inc"
	;

static const char version_5[] = ""
#include "version_5_sip.sql.inc"
	;

static const char version_6[] = ""
#include "version_6_gateways.sql.inc"

#include "version_6_unchecked.sql.inc"
	;

static const char version_7[] = ""
#include "version_7_axl.sql.inc"
	;

static const char version_8[] = ""
#include "version_8_cluster.sql.inc"
	;

static const char version_9[] = ""
#include "version_9_gateways.sql.inc"
	;

static const char version_10[] = ""
#include "version_10_media.sql.inc"

#include "version_10_mobility.sql.inc"

#include "version_10_directory.sql.inc"
	;

static const char version_11[] = ""
#include "version_11.sql.inc"
	;

static const char version_12[] = ""
#include "version_12.sql.inc"
	;

static const char version_13[] = ""
#include "version_13_import.sql.inc"
	;

static const char version_14[] = ""
#include "version_14_hunt.sql.inc"
	;

static const struct db_version versions[] = {
	{ 2, 0x06afd5e6a69fe52f, version_2 },	{ 3, 0xe7547c099960a717, version_3 },
	{ 4, 0x0deef526136b82b5, version_4 },	{ 5, 0xf2848e64d1a6b149, version_5 },
	{ 6, 0x9c60bc93737e1954, version_6 },	{ 7, 0x207fa7dd12d5cfd6, version_7 },
	{ 8, 0xef57864e5c8fbda6, version_8 },	{ 9, 0xec47a65bdf0d822b, version_9 },
	{ 10, 0x73678556b4d228cd, version_10 }, { 11, 0x9e05ff3888a9f2c1, version_11 },
	{ 12, 0x2cf441f05a816036, version_12 }, { 13, 0x42676527036390ad, version_13 },
	{ 14, 0xc58171376c21858f, version_14 },
};

const struct db_schema db_current_schema = { versions, sizeof(versions) / sizeof(versions[0]) };
