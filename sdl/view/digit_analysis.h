/*
 * digit_analysis.h - CUCM's "Digit analysis:" trace lines. Private to sdl/view.
 *
 * They are built from the entries of an event log: the search spaces that Da loaded, DaReq, and
 * DaRes, which completes an analysis. Older logs also have the notes of common/log/pattern_note.h.
 */
#ifndef SDL_VIEW_DIGIT_ANALYSIS_H
#define SDL_VIEW_DIGIT_ANALYSIS_H

#include "sdl/record.h"

struct sdl_analysis;

struct sdl_analysis *sdl_analysis_new(void);
void sdl_analysis_destroy(struct sdl_analysis **analysis);

/* Takes the next entry; message is its decoded signal, or NULL. If the entry completes an analysis,
 * calls put for each text of the trace. A list of results has line feeds between its values. */
void sdl_analysis_next(struct sdl_analysis *analysis, const struct sdl_record_entry *e,
		       const ProtobufCMessage *message, void (*put)(void *arg, const char *text),
		       void *arg);

#endif
