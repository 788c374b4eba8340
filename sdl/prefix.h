/* prefix.h - headers that the Makefile precompiles for the SDL processes. No source includes it. */
#ifndef SDL_PREFIX_H
#define SDL_PREFIX_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/messages.h"
#include "sdl/program.h"

#endif
