/* topic.h - `rehome help TOPIC`: searches the pages of the manual. */
#ifndef SIM_CLI_TOPIC_H
#define SIM_CLI_TOPIC_H

#include <stdio.h>

enum sim_topic_match {
	SIM_TOPIC_ANY,	   /* each word of the topic begins a word on the page */
	SIM_TOPIC_EXACT,   /* and some page has them as whole words */
	SIM_TOPIC_HEADING, /* and some page has them in one heading */
};

/* Lists the pages on a topic, best first. Case and punctuation are ignored. Returns the number of
 * pages, or -1 if there is no manual. */
int sim_topic_list(const char *topic, enum sim_topic_match match, FILE *out);

#endif
