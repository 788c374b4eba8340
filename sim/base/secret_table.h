/* secret_table.h - finds the passwords that Lua source keeps in a table, used or not. */
#ifndef SIM_BASE_SECRET_TABLE_H
#define SIM_BASE_SECRET_TABLE_H

/* Adds the strings of `passwords = { prod = "x", "y" }` and of `passwords.prod = "x"`. */
void sim_secret_add_from_tables(const char *source);

#endif
