-- Version 8: what a topology can say, and CUCM's tables have no place for.

-- The locations that a topology declared as sites.
CREATE TABLE rehomesite (fklocation TEXT NOT NULL PRIMARY KEY REFERENCES location(pkid) ON DELETE CASCADE);
CREATE TABLE rehomenodelocation (
	PKID,
	fkprocessnode TEXT NOT NULL UNIQUE REFERENCES processnode(pkid) ON DELETE CASCADE,
	fklocation TEXT REFERENCES location(pkid)
);
-- How a simulated phone behaves.
CREATE TABLE rehomephone (
	PKID,
	fkdevice TEXT NOT NULL UNIQUE REFERENCES device(pkid) ON DELETE CASCADE,
	enbloc FLAG NOT NULL DEFAULT 'f'
);

-- There is no password: the cluster gives the application one that is valid while it runs. The kind
-- selects one of Rehome's own programs, and the reader refuses any other.
CREATE TABLE rehomeapplication (
	PKID,
	name TEXT NOT NULL CONSTRAINT RH_APPLICATION_NAME CHECK (name <> '' AND name NOT GLOB '*[ /:]*'),
	kind TEXT,
	userid TEXT,
	wrongpassword FLAG NOT NULL DEFAULT 'f',
	config TEXT,
	configtext TEXT,
	clock TEXT,
	keyname TEXT,
	fklocation TEXT REFERENCES location(pkid),
	autostart FLAG NOT NULL DEFAULT 't'
);
CREATE UNIQUE INDEX RH_APPLICATION_TWICE ON rehomeapplication (name);
CREATE TABLE rehomeapplicationnode (
	PKID,
	fkapplication TEXT NOT NULL REFERENCES rehomeapplication(pkid) ON DELETE CASCADE,
	fkprocessnode TEXT NOT NULL REFERENCES processnode(pkid) ON DELETE CASCADE,
	place INTEGER NOT NULL CONSTRAINT RH_APPLICATION_NODES CHECK (place BETWEEN 0 AND 9)
);
