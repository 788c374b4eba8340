/* number.h - directory numbers: the settings that a number and its lines have in common. */
#ifndef SIM_ADMIN_NUMBER_H
#define SIM_ADMIN_NUMBER_H

#include "sim/admin/object.h"

#define ADMIN_FORWARD(where, column, about)                                                        \
	{                                                                                          \
		.name = column, .place = (where), .digits = true, .help = about                    \
	}
#define ADMIN_NUMBER_CSS(where, column, about)                                                     \
	{                                                                                          \
		.name = "fkcallingsearchspace_" column, .type = ADMIN_REFERS, .place = (where),    \
		.reference = ADMIN_REF_CSS, .help = about                                          \
	}
/* where: the place of table numplan, which `n` is called in kind.from; c: callforwarddynamic, whose
 * place is 'c'. */
#define ADMIN_NUMBER_COLUMNS(where, n, c)                                                          \
	{ .name = "cfadestination",                                                                \
	  .place = 'c',                                                                            \
	  .digits = true,                                                                          \
	  .help = "Call Forward All destination" },                                                \
		ADMIN_NUMBER_CSS('c', "cfa", "calling search space for Call Forward All"),         \
		ADMIN_FORWARD(where, "cfbdestination",                                             \
			      "Call Forward Busy destination for external calls"),                 \
		ADMIN_FORWARD(where, "cfbintdestination",                                          \
			      "Call Forward Busy destination for internal calls"),                 \
		ADMIN_FORWARD(where, "cfnadestination",                                            \
			      "Call Forward No Answer destination for external calls"),            \
		ADMIN_FORWARD(where, "cfnaintdestination",                                         \
			      "Call Forward No Answer destination for internal calls"),            \
		{ .name = "cfnaduration",                                                          \
		  .type = ADMIN_WHOLE,                                                             \
		  .place = (where),                                                                \
		  .help = "no-answer ring duration in seconds; by default the Forward No Answer "  \
			  "Timer" },                                                               \
		ADMIN_FORWARD(where, "cfurdestination",                                            \
			      "Call Forward Unregistered destination for external calls"),         \
		ADMIN_FORWARD(where, "cfurintdestination",                                         \
			      "Call Forward Unregistered destination for internal calls"),         \
		ADMIN_FORWARD(where, "devicefailuredn",                                            \
			      "destination for calls when the application fails (CFOF)"),          \
		ADMIN_NUMBER_CSS(where, "sharedlineappear", "calling search space of the line"),   \
		ADMIN_NUMBER_CSS(where, "cfb", "search space for Call Forward Busy, external"),    \
		ADMIN_NUMBER_CSS(where, "cfbint", "search space for Call Forward Busy, internal"), \
		ADMIN_NUMBER_CSS(where, "cfna",                                                    \
				 "search space for Call Forward No Answer, external"),             \
		ADMIN_NUMBER_CSS(where, "cfnaint",                                                 \
				 "search space for Call Forward No Answer, internal"),             \
		ADMIN_NUMBER_CSS(where, "cfur",                                                    \
				 "search space for Call Forward Unregistered, external"),          \
		ADMIN_NUMBER_CSS(where, "cfurint",                                                 \
				 "search space for Call Forward Unregistered, internal"),          \
		ADMIN_NUMBER_CSS(where, "devicefailure",                                           \
				 "search space for Call Forward on Failure"),                      \
		{ .name = "tkautoanswer",                                                          \
		  .type = ADMIN_REFERS,                                                            \
		  .place = (where),                                                                \
		  .reference = ADMIN_REF_AUTOANSWER,                                               \
		  .help = "auto answer: headset, speaker, or 0 for off" },                         \
		{ .name = "alertingname",                                                          \
		  .place = (where),                                                                \
		  .help = "name shown while the line rings" },                                     \
	{                                                                                          \
		.name = "allowcticontrolflag", .type = ADMIN_FLAG, .place = (where),               \
		.expression = n ".allowcticontrolflag",                                            \
		.help = "whether applications can open lines with this number"                     \
	}

/* Functions of the kinds: a line makes its number if it must, and a number has its forwards. */
int admin_line_before(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_line_after(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_number_after(struct admin *a, struct admin_object *o, struct db_error *err);
/* Of pickup groups: their number is made first, and goes with them. */
int admin_pickup_before(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_pickup_after(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_pickup_remove(struct admin *a, struct admin_object *o, struct db_error *err);

#endif
