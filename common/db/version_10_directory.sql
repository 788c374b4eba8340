-- Version 10: the directory servers that check the passwords of end users.

CREATE TABLE ldapauthenticationhost (
	PKID,
	hostname TEXT NOT NULL CONSTRAINT RH_DIRECTORY_NAME
		CHECK (length(hostname) BETWEEN 1 AND 63 AND hostname NOT GLOB '*[^A-Za-z0-9._-]*'),
	fklocation TEXT REFERENCES location(pkid),
	ldapportnumber INTEGER NOT NULL DEFAULT 389 CONSTRAINT RH_DIRECTORY_PORT
		CHECK (ldapportnumber BETWEEN 1 AND 65535),
	sslenabled FLAG NOT NULL DEFAULT 'f'
);
CREATE UNIQUE INDEX RH_DIRECTORY_TWICE ON ldapauthenticationhost (hostname);
CREATE TRIGGER directory_server_insert AFTER INSERT ON ldapauthenticationhost
WHEN (SELECT count(*) FROM ldapauthenticationhost) > 3
BEGIN SELECT RAISE(ABORT, 'RH_DIRECTORY_FULL'); END;
