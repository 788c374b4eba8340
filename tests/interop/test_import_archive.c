/* Each entry of an archive is read or listed, and a damaged archive is refused. */
#include <stdlib.h>
#include <string.h>

#include "sim/tools/import/source.h"
#include "tests/lib/suite.h"

/* For the expressions that make_all() evaluates. FILES has one file that is not read, between two that are. */
static const char prelude[] =
	"import bz2, gzip, io, lzma, sys, tarfile, zipfile\n"
	"CSS = b'NAME,DESCRIPTION\\nC,two\\n'\n"
	"FILES = [('a/partition.csv', b'NAME\\nP\\n'), ('notes.txt', b'x'), ('css.csv', CSS)]\n"
	"def tar(files=FILES, format=tarfile.GNU_FORMAT):\n"
	"    out = io.BytesIO()\n"
	"    with tarfile.open(fileobj=out, mode='w', format=format) as t:\n"
	"        for name, body in files:\n"
	"            i = tarfile.TarInfo(name)\n"
	"            if len(body) == 1 and body != b'x':\n"
	"                i.type, i.linkname, body = body, 'css.csv', b''\n"
	"            i.size = len(body)\n"
	"            t.addfile(i, io.BytesIO(body))\n"
	"    return out.getvalue()\n"
	"def zip(files=FILES):\n"
	"    out = io.BytesIO()\n"
	"    with zipfile.ZipFile(out, 'w', zipfile.ZIP_DEFLATED) as z:\n"
	"        for name, body in files: z.writestr(name, body)\n"
	"    return out.getvalue()\n";

static char *archive, listed[1000];
static size_t size;
static struct db_error error;

/* Returns the number of files that were read, or -1. `listed` gets the others, with their reasons. */
static int read_first(size_t n)
{
	struct bat *bat = bat_new();
	int files =
		import_read_memory(bat, "export", archive, n, &error) ? -1 : (int)bat_files(bat);
	const json_t *ignored = bat_ignored(bat);
	size_t used = 0;

	*listed = '\0';
	for (size_t i = 0; i < json_array_size(ignored); i++) {
		const json_t *entry = json_array_get(ignored, i);

		used += (size_t)snprintf(listed + used, sizeof(listed) - used, "%s: %.9s;",
					 json_string_value(json_object_get(entry, "file")),
					 json_string_value(json_object_get(entry, "reason")));
	}
	bat_free(bat);
	return files;
}

static const struct {
	const char *archive;
	int files;
	const char *says; /* `listed`, or a part of the error */
} archives[] = {
	{ "zip([('Z\\u00fcrich/css.csv', CSS), ('\\u6771\\u4eac.txt', b'')])", 1,
	  "\u6771\u4eac.txt: not CSV;" },
	{ "zip([('Z1/css.csv', CSS), ('Z2.txt', b'')]).replace(b'Z1', b'Z\\x81')"
	  ".replace(b'Z2', b'Z\\xfc')",
	  1, "Z\ufffd.txt: not CSV;" },
	{ "zip([('\\u00fc/css.csv', CSS)]).replace(b'\\xc3\\xbc/', b'\\xfc\\xfc/')", -1,
	  "the name of entry 1" },
	{ "tar([('\\u00fc/css.csv', CSS), ('\\udcfc/css.csv', CSS)], tarfile.PAX_FORMAT)", 2, "" },
	{ "zip([('d/', b''), ('d\\\\css.csv', CSS), ('no__MACOSX/css.csv', CSS), ('header.txt', "
	  "b''),"
	  " ('__MACOSX/css.csv', CSS), ('.css.csv', CSS), ('more.tar', tar())])",
	  2, "header.txt: table of ;css.csv: hidden or;.css.csv: hidden or;more.tar: archives ;" },
	{ "tar([('css.csv', CSS), ('h.csv', b'1'), ('s.csv', b'2'), ('d', b'5'), ('f.csv', b'6')])",
	  1, "h.csv: links in ;s.csv: links in ;f.csv: not a reg;" },
	{ "zip([('export.tar', tar())])", -1, "nothing to import but the archive 'export.tar'" },
	{ "zip().replace(b'\\x14\\0\\0\\0\\x08', b'\\x14\\0\\1\\0\\x08')", -1, "encrypted" },
	{ "gzip.compress(tar()[:700]) + gzip.compress(tar()[700:]) + bytes(99)", 2,
	  "notes.txt: not CSV;" },
	{ "tar()[:3072] + tar()", 4, "notes.txt: not CSV;notes.txt: not CSV;" },
	{ "tar() + tar([('b/css.csv', CSS)])", -1, "other data follows its end" },
	{ "tar()[:1024] + bytes(1024) + tar()[2048:]", -1, "other data follows its end" },
	{ "bz2.compress(CSS) + b'C' + bz2.compress(b'D,\\n')[1:]", -1, "other data follows" },
	{ "gzip.compress(tar(), 0).replace(b'two', b'tw0')", -1, "incorrect data check" },
	{ "zip() + zip()", -1, "other data precedes or follows" },
	{ "zip() + b'junk'", -1, "other data precedes or follows" },
	{ "zip() + bytes(99)", 2, "notes.txt: not CSV;" },
	{ "b'b' + tar()[1:]", -1, "damaged or incomplete" },
	/* The last record of some Java libraries keeps the rest of the one before it. */
	{ "(t := tar(FILES + [('big.txt', bytes(7000))]))[:11264] + t[1024:10240]", 2,
	  "notes.txt: not CSV;big.txt: not CSV;" },
};

static const char *const formats[] = { "zip()", "gzip.compress(tar())", "bz2.compress(tar(), 1)",
				       "lzma.compress(tar(), preset=0)", "tar()[:3584]" };

#define ARCHIVES (sizeof(archives) / sizeof(archives[0]))
#define FORMATS	 (sizeof(formats) / sizeof(formats[0]))

static struct {
	uint32_t size;
	char bytes[40000];
} made[ARCHIVES + FORMATS];

static void make_all(void)
{
	char script[8000];
	size_t n = (size_t)snprintf(script, sizeof(script), "%sfor data in [", prelude);
	FILE *python;

	for (size_t i = 0; i < ARCHIVES + FORMATS; i++)
		n += (size_t)snprintf(script + n, sizeof(script) - n, "%s,",
				      i < ARCHIVES ? archives[i].archive : formats[i - ARCHIVES]);
	snprintf(script + n, sizeof(script) - n,
		 "]: sys.stdout.buffer.write(len(data).to_bytes(4, sys.byteorder) + data)");
	setenv("SCRIPT", script, 1);
	python = popen("python3 -S -c \"$SCRIPT\"", "r");
	for (size_t i = 0; i < ARCHIVES + FORMATS; i++)
		if (!python || fread(&made[i].size, 4, 1, python) != 1 ||
		    fread(made[i].bytes, made[i].size, 1, python) != 1)
			abort();
	pclose(python);
}

static void use(size_t i)
{
	archive = made[i].bytes;
	size = made[i].size;
}

START_TEST(each_entry_is_read_or_listed_or_the_archive_is_refused)
{
	use((size_t)_i);
	ck_assert_msg(read_first(size) == archives[_i].files, "%s %s", listed, error.text);
	if (archives[_i].files < 0)
		ck_assert_msg(strstr(error.text, archives[_i].says), "%s", error.text);
	else
		ck_assert_str_eq(listed, archives[_i].says);
}
END_TEST

START_TEST(a_truncated_archive_is_refused_and_a_flipped_bit_never_loses_a_file)
{
	use(ARCHIVES + (size_t)_i);
	ck_assert_int_eq(read_first(size), 2);
	for (size_t n = 0; n<size; n += size> 1000 ? 64 : 1) {
		int files;

		ck_assert_msg(read_first(n) < 0, "accepted %zu of %zu bytes", n, size);
		archive[n] ^= 0x10;
		files = read_first(size);
		archive[n] ^= 0x10;
		/* The contents of a plain tar file have no checksum. */
		if (files >= 0 && size < 1000)
			ck_assert_msg(files == 2 && !strcmp(listed, "notes.txt: not CSV;"),
				      "byte %zu: %d files, %s", n, files, listed);
	}
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(each_entry_is_read_or_listed_or_the_archive_is_refused),
		SUITE_CASE(a_truncated_archive_is_refused_and_a_flipped_bit_never_loses_a_file),
	};

	cases[0].loop_to = ARCHIVES;
	cases[1].loop_to = FORMATS;
	suite_once(make_all);
	return suite_main(argc, argv, "interop/test_import_archive", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
