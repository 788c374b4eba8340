#include "tests/lib/manage.h"

#include <check.h>
#include <jansson.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_cluster.h"
#include "sim/host/fault/directory.h"
#include "sim/admin/admin.h"
#include "sim/manage/services.h"
#include "sim/state/mesh.h"
#include "sim/topology/topology.h"
#include "sim/verb/control.h"
#include "tests/lib/short_timers.h"

static char *ask(void *arg, const char *line)
{
	bool down = false;

	return sim_control_answer(line, strlen(line), ((struct managed *)arg)->host, &down);
}

static int64_t now(void *arg)
{
	return sim_host_now(((struct managed *)arg)->host);
}

struct managed *managed_new(const char *topology)
{
	struct managed *m = calloc(1, sizeof(*m));
	struct sim_host_options o = { .seed = 1, .speed = 1 };
	struct sim_error err = { 0 };
	struct db_error e;

	ck_assert_ptr_nonnull(m);
	ck_assert_msg((strchr(topology, '{')
			       ? sim_topology_parse(&m->topology, "test", topology, &err)
			       : sim_topology_load(&m->topology, topology, &err)) == 0,
		      "%s", err.text);
	for (size_t i = 0; i < m->topology->nodes_n; i++)
		m->topology->nodes[i].management = true;
	short_timers_add(m->topology);
	ck_assert_int_eq(db_memory(&m->db, &e), 0);
	ck_assert_msg(sim_topology_fill(m->topology, m->db, &err) == 0, "%s", err.text);
	o.topology = m->topology;
	o.db = m->db;
	ck_assert_int_eq(sim_host_virtual(&m->host, &o, &err), 0);
	ck_assert_msg(sim_host_up(m->host, 10000000000, &err) == 0, "%s", err.text);
	managed_wait(m, 1000);
	m->node = 1;
	m->user = SIM_ADMINISTRATOR;
	m->password = sim_host_administrator_password(m->host);
	return m;
}

void managed_destroy(struct managed **m)
{
	manage_reply_free(&(*m)->reply);
	for (size_t i = 0; i <= DB_NODES_MAX; i++)
		manage_destroy(&(*m)->nodes[i]);
	sim_host_destroy(&(*m)->host);
	db_close(&(*m)->db);
	sim_topology_destroy(&(*m)->topology);
	free(*m);
	*m = NULL;
}

struct manage *managed_service(struct managed *m)
{
	static char addresses[DB_NODES_MAX + 1][40];
	struct sim_error err = { 0 };

	if (m->nodes[m->node])
		return m->nodes[m->node];
	snprintf(addresses[m->node], sizeof(addresses[0]), "https://127.1.0.%u:8443", m->node);
	m->nodes[m->node] = manage_new(&(struct manage_options){ .services = manage_services,
								 .node = m->node,
								 .address = addresses[m->node],
								 .db = m->db,
								 .simulated = m->host,
								 .ask = ask,
								 .now = now,
								 .arg = m },
				       &err);
	ck_assert_msg(m->nodes[m->node], "%s", err.text);
	return m->nodes[m->node];
}

static const char *request(struct managed *m, const char *target, const char *body,
			   const char *type)
{
	char credentials[600], authorization[900] = "Basic ",
			       *path = strndup(target, strcspn(target, "?"));
	struct manage_request r = { .method = body ? "POST" : "GET",
				    .path = path,
				    .query = strchr(target, '?') ? strchr(target, '?') + 1 : NULL,
				    .body = body ? body : "",
				    .body_n = body ? strlen(body) : 0,
				    .authorization = m->user ? authorization : m->authorization,
				    .cookie = m->cookie,
				    .content_type = type,
				    .soap_action = m->soap_action,
				    .ip = 0x7f000001 };
	struct manage_reply reply;

	managed_service(m);
	db_cluster(m->db)->directory_skipped = sim_directory_skipped(m->host, m->node);
	if (m->user) {
		snprintf(credentials, sizeof(credentials), "%s:%s", m->user, m->password);
		sodium_bin2base64(authorization + 6, sizeof(authorization) - 6,
				  (const unsigned char *)credentials, strlen(credentials),
				  sodium_base64_VARIANT_ORIGINAL);
	}
	manage_handle(managed_service(m), &r, &reply);
	free(path);
	manage_reply_free(&m->reply);
	m->reply = reply;
	if (*reply.own_type)
		m->reply.type = m->reply.own_type;
	return reply.body;
}

const char *managed_get(struct managed *m, const char *target)
{
	return request(m, target, NULL, NULL);
}

const char *managed_post(struct managed *m, const char *target, const char *body)
{
	return request(m, target, body,
		       *body == '<' ? "text/xml" : "application/x-www-form-urlencoded");
}

const char *managed_soap(struct managed *m, const char *target, const char *format, ...)
{
	char *content, *body;
	va_list args;

	va_start(args, format);
	ck_assert_int_ge(vasprintf(&content, format, args), 0);
	va_end(args);
	ck_assert_int_ge(asprintf(&body,
				  "<soapenv:Envelope "
				  "xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\""
				  " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">"
				  "<soapenv:Body>%s</soapenv:Body></soapenv:Envelope>",
				  content),
			 0);
	managed_post(m, target, body);
	free(content);
	free(body);
	return m->reply.body;
}

const char *managed_header(const struct managed *m, const char *name)
{
	for (size_t i = 0; i < MANAGE_HEADERS_MAX && m->reply.headers[i].name; i++)
		if (!strcmp(m->reply.headers[i].name, name))
			return m->reply.headers[i].value;
	return NULL;
}

static void drop_namespaces(xmlNode *node)
{
	while (node) {
		if (node->type == XML_ELEMENT_NODE) {
			node->ns = NULL;
			if (node->children) {
				node = node->children;
				continue;
			}
		}
		while (node && !node->next)
			node = node->parent;
		node = node ? node->next : NULL;
	}
}

/* Keeps the last document, because a test may evaluate hundreds of expressions on one reply. */
static xmlDoc *parse(const struct manage_reply *reply)
{
	static xmlDoc *doc;
	static xmlChar *body;
	static size_t body_n;
	/* Of a MIME message, the first part. */
	const char *start = *reply->own_type ? strstr(reply->body, "\r\n\r\n") + 4 : reply->body;
	const char *end = *reply->own_type ? strstr(start, "\r\n--") : start + reply->body_n;

	if (doc && body_n == reply->body_n && !memcmp(body, reply->body, body_n))
		return doc;
	xmlFreeDoc(doc);
	doc = xmlReadMemory(start, (int)(end - start), NULL, NULL,
			    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_HUGE);
	ck_assert_msg(doc, "the reply (%u) is not XML: %.1000s", reply->status, reply->body);
	drop_namespaces(xmlDocGetRootElement(doc));
	xmlFree(body);
	body_n = reply->body_n;
	body = xmlStrndup((const xmlChar *)reply->body, (int)body_n);
	return doc;
}

const char *managed_xpath(const struct managed *m, const char *expression)
{
	static xmlChar *text;
	xmlXPathContext *context = xmlXPathNewContext(parse(&m->reply));
	xmlXPathObject *result = xmlXPathEvalExpression((const xmlChar *)expression, context);

	ck_assert_msg(result, "invalid XPath: %s", expression);
	xmlFree(text);
	text = xmlXPathCastToString(result);
	xmlXPathFreeObject(result);
	xmlXPathFreeContext(context);
	return (const char *)text;
}

void managed_do(struct managed *m, const char *verb, ...)
{
	json_t *request = json_pack("{s:s, s:{}}", "verb", verb, "args");
	char *line, *response;
	va_list args;

	va_start(args, verb);
	for (const char *name; (name = va_arg(args, const char *));)
		json_object_set_new(json_object_get(request, "args"), name,
				    json_string(va_arg(args, const char *)));
	va_end(args);
	line = json_dumps(request, JSON_COMPACT);
	response = ask(m, line);
	ck_assert_msg(strstr(response, "\"status\":0,"), "%s: %.1000s", line, response);
	json_decref(request);
	free(response);
	free(line);
}

void managed_admin(struct managed *m, const char *line)
{
	struct sim_error err = { 0 };

	ck_assert_msg(sim_admin_line(m->db, line, &err) == 0, "%s: %s", line, err.text);
	managed_do(m, "poke", NULL);
}

void managed_hash_cheaply(struct managed *m)
{
	managed_admin(m, "change parameter enterprise 'Password Hash Memory' --paramvalue 8");
}

void managed_wait(struct managed *m, int64_t ms)
{
	sim_host_until(m->host, NULL, NULL, sim_host_now(m->host) + ms * 1000000);
}
