/*
 * interop.h - third-party clients, run unchanged against a cluster of real processes.
 *
 *	interop_require();			before anything is started; may skip the case
 *	rehome_run("up --management");
 *	interop_run("provision.js", "");
 *	rehome_says("registered");
 *
 * The scripts are in tests/interop. docs/internals/testing.md describes their environment.
 */
#ifndef TESTS_LIB_INTEROP_H
#define TESTS_LIB_INTEROP_H

/* Installs the npm clients if necessary, and skips the case if that fails. */
void interop_require(void);
/* The absolute path of the directory with AXLAPI.wsdl and AXLSoap.xsd for a version such as "14.0".
 * Calls interop_require. Valid until the next call. */
const char *interop_schema(const char *version);
/* Runs a .js or .py script of tests/interop against the cluster of tests/lib/rehome.h. The arguments
 * are shell words. The case fails if the script does; its output is left in rehome_output. */
void interop_run(const char *script, const char *arguments);

#endif
