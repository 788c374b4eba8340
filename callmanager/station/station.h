/* station.h - what the device processes share (StationD, CTIStationD): the device's lines with the
 * CTIManagers that watch them, its calls as they were last told, and its way out.
 *
 * Every event of a call goes from here to all who watch its line, so all see the same in the same
 * order (CAL-06); who opens a line later gets the calls as they are (CTF-03).
 *
 * Use: the struct lies in the process's data; handlers call these functions, all with the process
 * itself. cm_station_free() in the type's stop().
 *
 * The way out: lines are closed first, then digit analysis forgets the device, then its creators
 * do. Either only if no call is there or offered meanwhile (cm_station_try_leave), or whatever
 * there is (cm_station_leave).
 */
#ifndef CALLMANAGER_STATION_H
#define CALLMANAGER_STATION_H

#include "callmanager/base/key_refused.h"
#include "callmanager/base/pids.h"
#include "callmanager/base/process.h"
#include "callmanager/base/rtp_format.h"
#include "callmanager/base/srtp.h"
#include "common/msg/call_details.h"

struct cm_station_line {
	char *dn;
	char *partition;
	struct sdl_pid control;	 /* LineControl */
	struct cm_pids watchers; /* CTIDeviceLineMgr processes */
	char *pickup_group;	 /* NULL: in none */
	char *cfa;		 /* NULL: calls are not all forwarded */
	char **css;		 /* its calling search spaces, NULL: none */
	uint32_t index;
	uint32_t auto_accept; /* one bit for the node of each CTIManager that asked for it */
	uint8_t css_n;
	bool cti_allowed;
	bool auto_answer; /* phones */
	bool headset;	  /* not with the speaker */
	bool locked;
	bool message_waiting; /* as the phone was told */
};

struct cm_station_media {
	bool open;    /* listens */
	bool pending; /* somebody is to say where */
	bool sending;
	uint32_t asked;	     /* number of the leg's wish */
	uint32_t unanswered; /* wishes passed on to a phone whose answers are still to come */
	uint32_t ip, port, codec;
	uint32_t far_ip, far_port;
	struct cm_rtp far_rtp;
	struct cm_srtp srtp, far_srtp; /* of what it hears, of what it sends */
	char *owner;		       /* who said where: CTI devices */
};

struct cm_station_call {
	struct cm_station_call *next; /* oldest first */
	struct cm_station_line *line;
	struct sdl_pid leg;
	uint32_t ci;
	uint64_t gci;
	CtiCallState state;
	uint32_t cause;
	FeatureReason reason;
	uint32_t consult_of; /* ci of the call that is held for this one; 0: none */
	ConsultFor purpose;
	uint32_t conference; /* of this device's making; 0: none */
	bool selected;	     /* by the user, for a transfer or conference */
	bool outgoing;
	bool preserved;	  /* the other side's CallManager or device is lost (CAL-02) */
	bool connected;	  /* phones: it is, or was before somebody sent it on */
	bool has_voice;	  /* phones: it has connected, and has not been on hold since */
	bool held;	  /* while nobody has answered whom it was sent on to */
	bool ringing;	  /* a phone's bell is on for it */
	bool tone;	  /* a tone is played for it */
	uint8_t shown_as; /* RemoteUse, at the other devices of the line */
	struct cm_station_media media;
	struct msg_parties parties;
	CcLineCall line_call;
	bool reported; /* the other devices of the line have appearances of it */
	/* See phone_path.c. */
	bool reached;	 /* the phone is known to have the call */
	bool probed;	 /* the leg waits for that */
	bool answer_due; /* so does auto answer */
};

/* Who has asked for something, and is to be answered. */
struct cm_station_asker {
	struct sdl_pid pid;
	uint32_t async_response;
	uint16_t answer; /* number of the answer */
};

/* A call that is up at another device of a shared line. */
struct cm_station_remote {
	struct cm_station_remote *next;
	struct cm_station_line *line;
	struct sdl_pid leg;
	uint32_t reference; /* that the phone knows it by */
	RemoteUse use;
};

struct cm_station {
	char *name;	   /* the process's label */
	char *description; /* as it was at registration; may be NULL */
	/* NULL: it has no screen. why: 0, or why the user's wish was refused. */
	void (*show_forward)(struct sdl_process *self, const struct cm_station_line *line,
			     uint32_t why);
	struct cm_station_line *lines;
	struct cm_station_call *calls;
	struct cm_station_remote *remotes;
	struct cm_appearance *appearances;
	struct cm_station_write *writes; /* that the database has not answered, oldest first */
	struct sdl_pid awaits_idle; /* gets SipBindingCheck when the last call ends; may be none */
	uint32_t lines_n;
	uint32_t answers; /* of lines, still to come on the way out */
	uint32_t model;
	uint32_t profile; /* DeviceConfig.profile at registration */
	uint32_t generation;
	uint8_t kind; /* DeviceKind */
	bool dormant; /* see cti_station_update() */
	uint8_t group[3];
	uint8_t group_n;
	bool cti_allowed;
	bool da_pending; /* the answer of digit analysis is still to come on the way out */
	bool stays;	 /* some line could not be locked */
	bool known;	 /* to digit analysis */
	bool outside;	 /* it speaks SIP on the wire; set before cm_station_setup() */
	bool encrypted;	 /* its streams, as far as the other side can */
};

void cm_station_setup(struct sdl_process *self, struct cm_station *s, const DeviceConfig *config,
		      uint32_t generation);
void cm_station_free(struct cm_station *s);
/* Call it before the process stops: digit analysis then announces the forwards and lamps whose
 * answers the station will miss. */
void cm_station_hand_over_writes(struct sdl_process *self, const struct cm_station *s);
/* Forgets the oldest of those, if there is one. */
void cm_station_drop_write(struct cm_station *s);
/* What a device process says of itself at the door: its calls. */
void cm_station_about(struct sdl_process *self, const struct cm_station *s, struct sdl_text *text);
void cm_station_facts(struct sdl_process *self, bool orphan, struct sdl_facts *f);
/* Settings of its lines have changed; they count from the next call on. False: it has other lines
 * now, which come with its next registration. */
bool cm_station_configure(struct sdl_process *self, struct cm_station *s,
			  const DeviceConfig *config);
/* To digit analysis, and so to the whole cluster. orphan: nobody has it open. */
void cm_station_register(struct sdl_process *self, struct cm_station *s, bool orphan);
/* To StationInit or CTIRegistrar: up, gone. */
void cm_station_tell_registrar(struct sdl_process *self, const struct cm_station *s,
			       uint8_t registrar, uint16_t number, OutOfServiceCause cause);
/* DeviceRegistered, DeviceUnregistered; reason: enum cause of the set UNREG. */
void cm_station_alarm(struct sdl_process *self, const struct cm_station *s, uint32_t ip,
		      bool registered, int reason);

/* partition "": none; NULL: the first line with that number. */
struct cm_station_line *cm_station_line(const struct cm_station *s, const char *dn,
					const char *partition);
struct cm_station_line *cm_station_line_at(const struct cm_station *s, uint32_t index);
struct cm_station_call *cm_station_call(const struct cm_station *s, uint32_t ci);
/* The result points into the call. */
CtiCallNotify cm_station_describe(const struct cm_station *s, struct cm_station_call *call);

/* A leg's word. Returns the call as it is now (its state also if it is over: then it is forgotten
 * by cm_station_call_end), or NULL if the line is not known or nothing of it concerns the device. */
struct cm_station_call *cm_station_on_call(struct sdl_process *self, struct cm_station *s,
					   const struct sdl_signal *sig);
/* CcCallPreservedInd, for the line's watchers. */
void cm_station_on_preserved(struct sdl_process *self, struct cm_station *s,
			     const struct sdl_signal *sig);
void cm_station_call_end(struct sdl_process *self, struct cm_station *s,
			 struct cm_station_call *call);
/* A request of the device itself about one of its calls, as if an application had made it. */
void cm_station_request(struct sdl_process *self, const struct cm_station_call *call,
			uint16_t number);

/* ---- CTI ------------------------------------------------------------------------------------- */
/* Handlers' bodies: open and close a line, forget who is gone. */
void cm_station_line_open(struct sdl_process *self, struct cm_station *s,
			  const struct sdl_signal *sig);
/* Opens the lines of a request for a device that has just been created, and so has no calls. Opens
 * none and returns false if one would be refused, or is shared and may have remote calls. */
bool cm_station_open_idle_lines(struct sdl_process *self, struct cm_station *s,
				const struct sdl_signal *sig);
void cm_station_line_close(struct sdl_process *self, struct cm_station *s,
			   const struct sdl_signal *sig);
void cm_station_forget_watcher(struct cm_station *s, struct sdl_pid watcher);
void cm_station_forget_node(struct cm_station *s, uint8_t node);
/* A request on a call or line: checks that the asker has the line open; answers if not. Else the
 * call (line) it is about; the caller relays the request to it. A request on a call of another
 * device (appearance.h) is handled here, and the result is NULL. */
struct cm_station_call *cm_station_asked_call(struct sdl_process *self, struct cm_station *s,
					      const struct sdl_signal *sig, uint32_t async,
					      uint32_t ci);
struct cm_station_line *cm_station_asked_line(struct sdl_process *self, struct cm_station *s,
					      const struct sdl_signal *sig);
void cm_station_answer(struct sdl_process *self, const struct sdl_signal *sig, uint32_t async,
		       uint32_t result);
/* The two calls of a consultation for that purpose, whichever of them is named. False: there is none. */
bool cm_station_consult_pair(const struct cm_station *s, struct cm_station_call *call,
			     ConsultFor purpose, struct cm_station_call **held,
			     struct cm_station_call **consult);
/* Connects the other sides of two calls of a line. asker gets the answer. */
void cm_station_transfer(struct sdl_process *self, const struct cm_station_call *call,
			 const struct cm_station_call *other, const struct cm_station_asker *asker);
/* Makes a conference of calls of a line, or brings the others into the one that exists. */
void cm_station_join(struct sdl_process *self, struct cm_station_call *call,
		     struct cm_station_call *const *other, size_t others,
		     const struct cm_station_asker *asker);
/* What calls are asked that concerns others, too, and what comes of it for those who watch the line.
 * Handlers of any device process: its data begins with the struct. */
sdl_handler cm_station_on_complete_transfer, cm_station_on_direct_transfer,
	cm_station_on_complete_conference, cm_station_on_join, cm_station_on_feature,
	cm_station_on_conference;
/* Refuses any request of cti_relay.def: the device is going (DEVICE_OUT_OF_SERVICE), or no such
 * device can do that (COMMAND_NOT_IMPLEMENTED_ON_DEVICE). */
sdl_handler cm_station_out_of_service, cm_station_not_implemented;
/* CtiStart/StopReception/Transmission, CtiOpenLogicalChannel to all who watch the line. */
/* What the other side has pressed, to all who watch the call's line. NULL: no such call. */
struct cm_station_call *cm_station_tell_dtmf(struct sdl_process *self, const struct cm_station *s,
					     const struct sdl_signal *sig);
void cm_station_tell_media(struct sdl_process *self, const struct cm_station *s,
			   const struct cm_station_call *call, uint16_t number);

/* To all who watch the line. */
void cm_station_tell(struct sdl_process *self, const struct cm_station_line *line, uint16_t number,
		     const void *msg);

/* ---- call forward all (station_forward.c) ---------------------------------------------------- */
struct cm_station_line *cm_station_line_of(const struct cm_station *s, const char *dn,
					   const char *partition);
/* It is that now (NULL: none); told if it was not so before. */
void cm_station_forwarded(struct sdl_process *self, struct cm_station *s,
			  struct cm_station_line *line, const char *number);
/* The device's user wants it so. */
void cm_station_set_forward(struct sdl_process *self, struct cm_station *s,
			    struct cm_station_line *line, const char *number);
sdl_handler cm_station_on_set_forward, cm_station_on_get_forward, cm_station_on_forward_res,
	cm_station_on_forward, cm_station_on_set_message_waiting;
/* Turns a phone's message waiting lamp for the line on or off, if that is a change. */
void cm_station_set_lamp(struct sdl_process *self, const struct cm_station *s,
			 struct cm_station_line *line, bool on);

/* ---- call park (station_park.c) -------------------------------------------------------------- */
/* Parks the call; asker gets CtiLineCallParkRes. */
void cm_station_park(struct sdl_process *self, const struct cm_station_call *call,
		     struct sdl_pid asker, uint32_t async);
/* CtiLineCallParkReq. The process's data begins with its struct cm_station. */
sdl_handler cm_station_on_park;
/* CtiLineCallUnParkReq of a line that the asker has open: answers if it names no park number. */
bool cm_station_may_unpark(struct sdl_process *self, const struct sdl_signal *sig);

/* ---- call pickup (station_pickup.c) ---------------------------------------------------------- */
/* Looks for a call that rings in the group; asker gets CtiLineCallPickupRes. */
void cm_station_pickup(struct sdl_process *self, const struct cm_station *s,
		       const struct cm_station_line *line, const char *group,
		       const struct cm_station_asker *asker);
/* CtiLineCallPickupReq. The process's data begins with its struct cm_station. */
sdl_handler cm_station_on_pickup;
/* A call that was picked up is answered at once: the cluster is set so. */
bool cm_station_answers_pickup(const struct sdl_process *self, const struct cm_station_call *call);

/* ---- shared lines (station_shared.c) --------------------------------------------------------- */
/* The call is as it is now: the other devices of its line hear of it if it matters to them. parties: it
 * has others than before. */
void cm_station_share(struct sdl_process *self, struct cm_station_call *call, bool parties);
/* One of them has registered just now: what is up. */
sdl_handler cm_station_on_remote_req;
struct cm_station_remote *cm_station_remote(const struct cm_station *s, uint32_t reference);
/* The oldest that is held on the line with that index (0: any line), or NULL. */
const struct cm_station_remote *cm_station_remote_held(const struct cm_station *s, uint32_t line);
void cm_station_free_remotes(struct cm_station *s);

/* ---- media, the part that is the same -------------------------------------------------------- */
/* The device listens there (or cannot): answers the leg. */
void cm_station_listening(struct sdl_process *self, struct cm_station *s,
			  struct cm_station_call *call, bool ok);
/* The same, with a response in which the caller has set the formats. */
void cm_station_opened(struct sdl_process *self, struct cm_station *s, struct cm_station_call *call,
		       CcMediaOpened *res);
/* Notes where the device is to send, and notifies the line's watchers. */
void cm_station_sending(struct sdl_process *self, const struct cm_station *s,
			struct cm_station_call *call, const CcMediaSend *send);

/* ---- the way out ----------------------------------------------------------------------------- */
enum cm_leaving { CM_LEAVING, CM_STAYS, CM_LEFT };
/* Is the device, or one of its lines, to be reset, or restarted? */
bool cm_station_is_meant(const struct cm_station *s, const DeviceReset *reset);
/* Raises the alarm of it, and returns why it will be unregistered: enum cause of UNREG. */
int cm_station_ordered(struct sdl_process *self, const struct cm_station *s,
		       const DeviceReset *reset);
enum cm_leaving cm_station_try_leave(struct sdl_process *self, struct cm_station *s);
/* Both: LEAVING while answers of lines are to come; LEFT: all are locked, go on with leave. */
enum cm_leaving cm_station_on_locked(struct sdl_process *self, struct cm_station *s, bool locked);
/* They are not to be left after all. */
void cm_station_stay(struct sdl_process *self, struct cm_station *s);
/* ack_node: where the device goes, which has to know that it is gone here before anybody else; or
 * 0. */
void cm_station_leave(struct sdl_process *self, struct cm_station *s, uint8_t ack_node);
/* Each CcLineCloseRes; DaUnregisterRes, or the loss of the node that was to give it. LEFT: nothing
 * is left of the device but its process. */
enum cm_leaving cm_station_on_line_left(struct sdl_process *self, struct cm_station *s);
enum cm_leaving cm_station_on_da_left(struct sdl_process *self, struct cm_station *s);

#endif
