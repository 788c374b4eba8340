-- Version 6, part 1: gateways, voice mail, local route groups, SRST references and locations.
-- Users may have stored any rows in routegroup, srst and location, so their rules are triggers.

INSERT OR IGNORE INTO typeclass (enum, name, moniker)
	VALUES (2, 'Gateway', 'CLASS_GATEWAY'), (8, 'Voice Mail', 'CLASS_VOICE_MAIL');
INSERT OR IGNORE INTO typemodel (enum, name, moniker, tkclass) VALUES
	(62, 'H.323 Gateway', 'MODEL_H323_GATEWAY', 2), (121, 'MGCP Trunk', 'MODEL_MGCP_TRUNK', 2),
	(80, 'Voice Mail Port', 'MODEL_VOICE_MAIL_PORT', 8);
INSERT OR IGNORE INTO typeproduct (enum, name, moniker, tkmodel)
	VALUES (100121, 'MGCP Trunk', 'PRODUCT_MGCP_TRUNK', 121);
INSERT OR IGNORE INTO typedeviceprotocol (enum, name, moniker)
	VALUES (7, 'H.225', 'DEVICEPROTOCOL_H225'), (12, 'MGCP', 'DEVICEPROTOCOL_MGCP');

-- A gateway is a device of class 2. The name of an MGCP endpoint contains / and @.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(replace(sql,
	'RH_DEVICE_NAME CHECK (tkclass = 7', 'RH_GATEWAY_NAME CHECK (tkclass <> 2
		OR (length(name) BETWEEN 1 AND 128 AND name NOT GLOB ''*[^A-Za-z0-9._/@-]*''))
	CONSTRAINT RH_DEVICE_NAME CHECK (tkclass IN (2, 7)'),
	'RH_HUNT_LIST_NAME CHECK (', 'RH_HUNT_LIST_NAME CHECK (tkclass = 2 OR ')
WHERE type = 'table' AND name = 'device';
PRAGMA writable_schema = RESET;
-- The prefix keeps queries that join device and sipdevice unambiguous.
CREATE TABLE rehome_add_device (
	gatewaysigdigits INTEGER NOT NULL DEFAULT 99 CONSTRAINT RH_GATEWAY_DIGITS
		CHECK (gatewaysigdigits BETWEEN 0 AND 32 OR gatewaysigdigits = 99),
	gatewayprefixdn TEXT CONSTRAINT RH_GATEWAY_PREFIX
		CHECK (length(gatewayprefixdn) <= 50 AND gatewayprefixdn NOT GLOB '*[^0-9A-D*#+]*')
);
CREATE INDEX rehome_gateways ON device (tkclass) WHERE tkclass = 2;
-- The model follows the protocol.
CREATE TRIGGER gateway_insert AFTER INSERT ON device
WHEN NEW.tkclass = 2 AND NEW.tkdeviceprotocol = 7 AND NEW.tkmodel = 121
BEGIN UPDATE device SET tkmodel = 62, tkproduct = 17 WHERE ctiid = NEW.ctiid; END;
CREATE TRIGGER gateway_update AFTER UPDATE OF tkdeviceprotocol ON device
WHEN NEW.tkclass = 2 AND NEW.tkdeviceprotocol IN (7, 12)
BEGIN UPDATE device SET tkmodel = iif(tkdeviceprotocol = 7, 62, 121) WHERE ctiid = NEW.ctiid; END;
CREATE TRIGGER gateway_delete BEFORE DELETE ON device WHEN OLD.tkclass = 2
BEGIN SELECT RAISE(ABORT, 'RH_ROUTE_IN_USE') FROM routegroupdevicemap WHERE fkdevice = OLD.pkid; END;
DROP VIEW rehomelinerule;
CREATE VIEW rehomelinerule AS SELECT d.pkid AS fkdevice, n.pkid AS fknumplan, CASE
	WHEN d.tkclass IN (2, 18) OR (d.tkclass = 7 AND d.tkproduct = 100090) THEN 5
	WHEN d.tkclass = 7 THEN 7 ELSE 2 END AS wanted, n.tkpatternusage AS found
	FROM device AS d, numplan AS n;

-- A voice mail port is a device of class 8 with one line.
CREATE TRIGGER voice_mail_line BEFORE INSERT ON devicenumplanmap
WHEN NEW.numplanindex > 1 AND (SELECT tkclass FROM device WHERE pkid = NEW.fkdevice) = 8
BEGIN SELECT RAISE(ABORT, 'RH_VOICE_MAIL_LINE'); END;
CREATE TABLE voicemessagingpilot (
	PKID,
	directorynumber TEXT NOT NULL CONSTRAINT RH_VOICE_MAIL_PILOT
		CHECK (length(directorynumber) <= 50 AND directorynumber NOT GLOB '*[^0-9A-D*#+]*'),
	fkcallingsearchspace TEXT REFERENCES callingsearchspace(pkid),
	description TEXT,
	isdefault FLAG NOT NULL DEFAULT 'f'
);
CREATE UNIQUE INDEX RH_VOICE_MAIL_PILOT_TWICE ON voicemessagingpilot
	(directorynumber, coalesce(fkcallingsearchspace, ''));

-- A local route group has no members. Each pool maps it to an ordinary route group.
CREATE TABLE rehome_add_routegroup (islocalroutegroup FLAG NOT NULL DEFAULT 'f');
CREATE TABLE devicepoolroutegroupmap (
	PKID,
	fkdevicepool TEXT NOT NULL REFERENCES devicepool(pkid) ON DELETE CASCADE,
	fkroutegroup_local TEXT NOT NULL REFERENCES routegroup(pkid) ON DELETE CASCADE,
	fkroutegroup TEXT NOT NULL REFERENCES routegroup(pkid)
);
CREATE UNIQUE INDEX RH_POOL_ROUTE_GROUP ON devicepoolroutegroupmap (fkdevicepool, fkroutegroup_local);
-- The lines of a pool with local route groups carry its name, so its devices must be read again.
CREATE TRIGGER pool_route_group_insert AFTER INSERT ON devicepoolroutegroupmap
WHEN (SELECT count(*) FROM devicepoolroutegroupmap WHERE fkdevicepool = NEW.fkdevicepool) = 1
BEGIN INSERT INTO rehomechange (tablename, rowpkid, operation, name)
	SELECT 'device', pkid, 'update', name FROM device WHERE fkdevicepool = NEW.fkdevicepool; END;
CREATE TRIGGER pool_route_group_rename AFTER UPDATE OF name ON devicepool
WHEN NEW.name <> OLD.name AND NEW.pkid IN (SELECT fkdevicepool FROM devicepoolroutegroupmap)
BEGIN INSERT INTO rehomechange (tablename, rowpkid, operation, name)
	SELECT 'device', pkid, 'update', name FROM device WHERE fkdevicepool = NEW.pkid; END;

WITH stock (pkid, name) AS (VALUES ('cd241e11-4a58-4d3d-9661-f06c912a18a3', 'Disable'),
	('c80cafe0-af65-43d6-a1f1-225ad998bd26', 'Use Default Gateway'))
INSERT OR IGNORE INTO srst (pkid, name, port1)
	SELECT pkid, name, 2000 FROM stock WHERE name NOT IN (SELECT name FROM srst);
-- AXL kept a pool's SRST reference as text.
INSERT INTO srst (name, port1) SELECT DISTINCT value, 2000 FROM rehomeaxl
	WHERE element = 'srstName' AND value <> '' AND value NOT IN (SELECT name FROM srst);
UPDATE devicepool SET fksrst = (SELECT min(s.pkid) FROM rehomeaxl AS a JOIN srst AS s
	ON s.name = a.value WHERE a.owner = devicepool.pkid AND a.element = 'srstName')
	WHERE fksrst IS NULL;
DELETE FROM rehomeaxl WHERE element = 'srstName';
CREATE TRIGGER srst_insert AFTER INSERT ON srst
WHEN EXISTS (SELECT 1 FROM srst WHERE name = NEW.name AND pkid <> NEW.pkid)
BEGIN SELECT RAISE(ABORT, 'RH_SRST_NAME'); END;
CREATE TRIGGER srst_update AFTER UPDATE OF name ON srst WHEN NEW.name <> OLD.name
BEGIN SELECT CASE
	WHEN OLD.name IN ('Disable', 'Use Default Gateway') THEN RAISE(ABORT, 'RH_SRST_STANDARD')
	WHEN EXISTS (SELECT 1 FROM srst WHERE name = NEW.name AND pkid <> NEW.pkid)
		THEN RAISE(ABORT, 'RH_SRST_NAME') END;
END;
CREATE TRIGGER srst_delete BEFORE DELETE ON srst
BEGIN SELECT CASE
	WHEN OLD.name IN ('Disable', 'Use Default Gateway') THEN RAISE(ABORT, 'RH_SRST_STANDARD')
	WHEN EXISTS (SELECT 1 FROM devicepool WHERE fksrst = OLD.pkid)
		THEN RAISE(ABORT, 'RH_ROUTE_IN_USE') END;
END;
CREATE TRIGGER location_insert AFTER INSERT ON location
WHEN EXISTS (SELECT 1 FROM location WHERE name = NEW.name AND pkid <> NEW.pkid)
BEGIN SELECT RAISE(ABORT, 'RH_LOCATION_NAME'); END;
CREATE TRIGGER location_update AFTER UPDATE OF name ON location
WHEN NEW.name <> OLD.name AND EXISTS (SELECT 1 FROM location WHERE name = NEW.name AND pkid <> NEW.pkid)
BEGIN SELECT RAISE(ABORT, 'RH_LOCATION_NAME'); END;
CREATE TRIGGER pool_monitor_insert AFTER INSERT ON devicepool
WHEN NEW.connectionmonitorduration NOT BETWEEN -1 AND 2592000
BEGIN SELECT RAISE(ABORT, 'RH_CONNECTION_MONITOR'); END;
CREATE TRIGGER pool_monitor_update AFTER UPDATE OF connectionmonitorduration ON devicepool
WHEN NEW.connectionmonitorduration NOT BETWEEN -1 AND 2592000
BEGIN SELECT RAISE(ABORT, 'RH_CONNECTION_MONITOR'); END;
