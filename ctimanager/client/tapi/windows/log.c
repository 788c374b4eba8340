/* The log. It has no lock and keeps no file open, so any thread or process can write at any time. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wchar.h>

#include "ctimanager/client/tapi/windows/host.h"

#define FILE_NAME L"tapi32.log"
#define OLD_NAME  L"tapi32.old.log"
#define FILE_MAX  (1 << 20)

static bool append(const WCHAR *path, const WCHAR *old_path, const char *line, DWORD n)
{
	static const char full[] = "(this file cannot be renamed; further lines are omitted)\r\n";
	static const char lost[] = "(lines older than tapi32.old.log were deleted)\r\n";
	HANDLE file = CreateFileW(path, FILE_APPEND_DATA | FILE_READ_ATTRIBUTES,
				  FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, NULL,
				  OPEN_ALWAYS, FILE_ATTRIBUTE_NORMAL, NULL);
	DWORD size, written;

	if (file == INVALID_HANDLE_VALUE)
		return false;
	/* A viewer can prevent the renaming. The file then stops growing. */
	size = GetFileSize(file, NULL);
	if (size < 2 * FILE_MAX)
		WriteFile(file, line, n, &written, NULL);
	if (size < 2 * FILE_MAX && size + n >= 2 * FILE_MAX)
		WriteFile(file, full, sizeof(full) - 1, &written, NULL);
	CloseHandle(file);
	if (size + n >= FILE_MAX && !MoveFileW(path, old_path) &&
	    MoveFileExW(path, old_path, MOVEFILE_REPLACE_EXISTING))
		append(path, old_path, lost, sizeof(lost) - 1);
	return true;
}

static void write_file(const char *line, DWORD n)
{
	WCHAR *path = dll_beside(FILE_NAME), *old_path = dll_beside(OLD_NAME);

	if (!append(path, old_path, line, n) && GetTempPathW(MAX_PATH, path)) {
		wcscpy(old_path, path);
		append(wcscat(path, FILE_NAME), wcscat(old_path, OLD_NAME), line, n);
	}
	free(path);
	free(old_path);
}

void dll_log(const char *format, ...)
{
	char line[TAPI_ERROR_SIZE + 256];
	SYSTEMTIME t;
	va_list args;
	DWORD n, written;

	GetLocalTime(&t);
	n = (DWORD)snprintf(line, sizeof(line),
			    "%04u-%02u-%02u %02u:%02u:%02u.%03u tapi32[%lu]: ", t.wYear, t.wMonth,
			    t.wDay, t.wHour, t.wMinute, t.wSecond, t.wMilliseconds,
			    GetCurrentProcessId());
	va_start(args, format);
	vsnprintf(line + n, sizeof(line) - n - 2, format, args);
	va_end(args);
	for (; line[n]; n++)
		if ((unsigned char)line[n] < ' ')
			line[n] = ' ';
	memcpy(line + n, "\r\n", 3);
	write_file(line, n + 2);
	OutputDebugStringA(line);
	WriteFile(GetStdHandle(STD_ERROR_HANDLE), line, n + 2, &written, NULL);
}

LONG dll_unavailable(const char *function, LONG error, const char *error_name)
{
	dll_log("%s: %s: Rehome does not implement this function", function, error_name);
	return error;
}

bool dll_error(char *error, DWORD code, const char *format, ...)
{
	WCHAR wide[256] = L"";
	char text[3 * 256];
	va_list args;
	size_t n;

	va_start(args, format);
	vsnprintf(error, TAPI_ERROR_SIZE, format, args);
	va_end(args);
	if (!code)
		return false;
	n = FormatMessageW(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, NULL, code,
			   0, wide, ARRAYSIZE(wide), NULL);
	while (n && wcschr(L". \r\n", wide[n - 1]))
		wide[--n] = L'\0';
	dll_text(wide, true, text, sizeof(text));
	n = strlen(error);
	snprintf(error + n, TAPI_ERROR_SIZE - n,
		 code >> 31 ? " (error 0x%lx%s%s)" : " (error %lu%s%s)", code, *text ? ": " : "",
		 text);
	return false;
}
