/* secret_line.h - decides which lines the shell's history must not keep. */
#ifndef SIM_CLI_SECRET_LINE_H
#define SIM_CLI_SECRET_LINE_H

/* Whether the line may give a password, even if it has a mistake. */
bool shell_line_has_secret(const char *line);

#endif
