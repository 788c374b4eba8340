#include "common/base/allow_list.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WORD_SHOWN 60

bool allow_list_covers(const struct allow_list *list, struct public_address destination)
{
	for (const struct public_address *e = list->entry; e < list->entry + list->n; e++)
		if (e->ip == destination.ip && (!e->port || e->port == destination.port))
			return true;
	return false;
}

bool allow_list_has_host(const struct allow_list *list, uint32_t ip)
{
	for (uint32_t i = 0; i < list->n; i++)
		if (list->entry[i].ip == ip)
			return true;
	return false;
}

bool allow_list_add(struct allow_list *list, struct public_address destination)
{
	if (allow_list_covers(list, destination))
		return true;
	if (list->n == ALLOW_LIST_MAX)
		return false;
	list->entry[list->n++] = destination;
	return true;
}

/* 0 if the text is not a port. */
static uint16_t read_port(const char *text)
{
	const unsigned long number = strtoul(text, nullptr, 10);

	if (text[strspn(text, "0123456789")] || number > UINT16_MAX)
		return 0;
	return (uint16_t)number;
}

/* Reads the first n characters. Returns nullptr, or what is wrong with them. */
static const char *read_entry(const char *text, size_t n, struct public_address *entry)
{
	const char *no_address = "is not an IPv4 address; give one such as 192.0.2.20 or "
				 "192.0.2.20:5060";
	char word[ALLOW_ENTRY_SIZE] = "";
	struct in_addr in;

	if (n >= sizeof(word))
		return no_address;
	memcpy(word, text, n);

	char *port = strchr(word, ':');

	if (port)
		*port++ = '\0';
	if (inet_pton(AF_INET, word, &in) != 1)
		return no_address;
	*entry = (struct public_address){ ntohl(in.s_addr), port ? read_port(port) : 0 };
	if (!ip_is_unicast(entry->ip))
		return "is not the address of one machine; allow each destination by its own "
		       "address";
	if (port && !entry->port)
		return "needs a port from 1 to 65535; omit the colon to allow all ports";
	return nullptr;
}

int allow_list_parse(struct allow_list *list, const char *text, char *why, size_t why_size)
{
	struct allow_list longer = *list;

	do {
		const char *word = text + strspn(text, " ");
		size_t n = strcspn(word, ",");
		struct public_address entry;

		text = word + n;
		while (n && word[n - 1] == ' ')
			n--;

		const char *wrong = read_entry(word, n, &entry);

		if (wrong) {
			snprintf(why, why_size, "'%.*s' %s", n < WORD_SHOWN ? (int)n : WORD_SHOWN,
				 word, wrong);
			return -1;
		}
		if (!allow_list_add(&longer, entry)) {
			snprintf(why, why_size,
				 "'%.*s' is one too many; a cluster can allow %d destinations",
				 (int)n, word, ALLOW_LIST_MAX);
			return -1;
		}
	} while (*text++);
	*list = longer;
	return 0;
}

char *allow_entry_text(struct public_address entry, char text[ALLOW_ENTRY_SIZE])
{
	inet_ntop(AF_INET, &(struct in_addr){ htonl(entry.ip) }, text, ALLOW_ENTRY_SIZE);
	if (entry.port) {
		const size_t n = strlen(text);

		snprintf(text + n, ALLOW_ENTRY_SIZE - n, ":%u", entry.port);
	}
	return text;
}
