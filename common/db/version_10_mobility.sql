-- Version 10: Extension Mobility, and logging out of hunt groups.

-- A device profile is a device of class 254. Its name may contain spaces.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'CONSTRAINT RH_DEVICE_NAME CHECK (',
	'CONSTRAINT RH_DEVICE_NAME CHECK ((tkclass = 254 AND length(name) BETWEEN 1 AND 128
		AND name = trim(name) AND name NOT GLOB ''*[^A-Za-z0-9._ -]*'') OR ')
WHERE type = 'table' AND name = 'device';
PRAGMA writable_schema = RESET;
CREATE INDEX rehome_profiles ON device (tkclass) WHERE tkclass = 254;

-- AXL kept a user's profiles as XML, or as one name. Each becomes a profile without lines.
CREATE TABLE rehomekeptprofile AS WITH RECURSIVE kept (owner, element, name, rest) AS (
	SELECT owner, element, '', '>' || value || '<' FROM rehomeaxl
		WHERE element IN ('phoneProfiles', 'defaultProfile', 'ctiControlledDeviceProfiles')
	UNION ALL SELECT owner, element, substr(rest, 2, instr(rest, '<') - 2),
		substr(substr(rest, instr(rest, '<')), instr(substr(rest, instr(rest, '<')) || '>', '>'))
	FROM kept WHERE instr(rest, '<'))
SELECT owner, element, name FROM kept WHERE name <> '';
INSERT OR IGNORE INTO device (name, tkclass, tkmodel, tkdeviceprofile)
	SELECT DISTINCT name, 254, 7, 1 FROM rehomekeptprofile;
INSERT OR IGNORE INTO enduserdevicemap (fkenduser, fkdevice, tkuserassociation, defaultprofile)
	SELECT owner, d.pkid, iif(element LIKE 'cti%', 1, 2), iif(element = 'defaultProfile', 't', 'f')
	FROM rehomekeptprofile JOIN device AS d USING (name)
	WHERE d.tkclass = 254 AND owner IN (SELECT pkid FROM enduser) ORDER BY element;
INSERT OR IGNORE INTO applicationuserdevicemap (fkapplicationuser, fkdevice)
	SELECT owner, d.pkid FROM rehomekeptprofile JOIN device AS d USING (name)
	WHERE d.tkclass = 254 AND owner IN (SELECT pkid FROM applicationuser);
DROP TABLE rehomekeptprofile;

-- The login URLs of phones.
CREATE TABLE rehomeloginservice (PKID, name TEXT NOT NULL UNIQUE
	CONSTRAINT RH_LOGIN_SERVICE_NAME CHECK (length(name) BETWEEN 1 AND 100));
CREATE TABLE rehomeloginnode (
	PKID,
	fkloginservice TEXT NOT NULL REFERENCES rehomeloginservice(pkid) ON DELETE CASCADE,
	fkprocessnode TEXT NOT NULL REFERENCES processnode(pkid) ON DELETE CASCADE,
	place INTEGER NOT NULL
);
CREATE TABLE rehomeloginphone (
	PKID,
	fkloginservice TEXT NOT NULL REFERENCES rehomeloginservice(pkid) ON DELETE CASCADE,
	fkdevice TEXT NOT NULL REFERENCES device(pkid) ON DELETE CASCADE
);
CREATE INDEX rehome_login_phones ON rehomeloginphone (fkdevice);
CREATE INDEX rehome_login_service_phones ON rehomeloginphone (fkloginservice);
-- A service without subscribers belongs to every phone, unless it has this row in rehomeaxl.
CREATE TRIGGER login_unsubscribe AFTER DELETE ON rehomeloginphone
WHEN NOT EXISTS (SELECT 1 FROM rehomeloginphone WHERE fkloginservice = OLD.fkloginservice)
BEGIN REPLACE INTO rehomeaxl SELECT pkid, 'enterpriseSubscription', 'false' FROM rehomeloginservice
	WHERE pkid = OLD.fkloginservice; END;
CREATE TRIGGER login_subscribe AFTER INSERT ON rehomeloginphone
BEGIN DELETE FROM rehomeaxl WHERE owner = NEW.fkloginservice AND element = 'enterpriseSubscription'; END;
CREATE TRIGGER login_service_delete AFTER DELETE ON rehomeloginservice
BEGIN DELETE FROM rehomeaxl WHERE owner = OLD.pkid; END;

-- rehomenode is the node that accepted the login. It is NULL after a logout, and in rows that users
-- have stored, which have no effect. The pkid of a login is that of its phone.
CREATE TABLE rehome_add_extensionmobilitydynamic (rehomenode INTEGER);
CREATE INDEX rehome_login_device ON extensionmobilitydynamic (fkdevice);
CREATE INDEX rehome_login_user ON extensionmobilitydynamic (fkenduser);
CREATE INDEX rehome_login_profile ON extensionmobilitydynamic (fkdevice_currentloginprofile);
CREATE INDEX rehome_login_end ON extensionmobilitydynamic (logintime + loginduration)
	WHERE rehomenode NOT NULL;
-- The current logins. Deleting one logs its user out.
CREATE VIEW rehomelogin AS SELECT pkid, fkenduser, fkdevice_currentloginprofile AS fkprofile,
	rehomenode, logintime, loginduration FROM extensionmobilitydynamic WHERE rehomenode NOT NULL;
CREATE TRIGGER login_delete INSTEAD OF DELETE ON rehomelogin
BEGIN UPDATE extensionmobilitydynamic SET fkenduser = NULL, fkdevice_currentloginprofile = NULL,
	rehomenode = NULL, logintime = NULL, loginduration = NULL WHERE pkid = OLD.pkid; END;
CREATE TRIGGER login_user_delete AFTER DELETE ON enduser
BEGIN DELETE FROM rehomelogin WHERE fkenduser = OLD.pkid; END;
CREATE TRIGGER login_disabled AFTER UPDATE OF allowhotelingflag ON device WHEN NEW.allowhotelingflag = 'f'
BEGIN DELETE FROM rehomelogin WHERE pkid = NEW.pkid; END;
CREATE TRIGGER login_profile_delete BEFORE DELETE ON device WHEN OLD.tkclass = 254
BEGIN DELETE FROM rehomelogin WHERE fkprofile = OLD.pkid;
	DELETE FROM devicenumplanmap WHERE fkdevice = OLD.pkid;
	DELETE FROM enduserdevicemap WHERE fkdevice = OLD.pkid;
	DELETE FROM applicationuserdevicemap WHERE fkdevice = OLD.pkid; END;
-- A change of a profile's lines is also a change of the phones that have them.
CREATE TRIGGER login_lines AFTER INSERT ON rehomechange WHEN NEW.tablename = 'devicenumplanmap'
	AND EXISTS (SELECT 1 FROM rehomelogin)
BEGIN INSERT INTO rehomechange (tablename, rowpkid, operation, name)
	SELECT 'device', d.pkid, 'update', d.name FROM device AS p
	JOIN rehomelogin AS l ON l.fkprofile = p.pkid JOIN device AS d ON d.pkid = l.pkid
	WHERE p.name = NEW.name; END;

-- The phones that are logged out of hunt groups. The table follows AXL's hlogStatus, but only from
-- its next write: an older value stays without effect.
CREATE TABLE rehomehlogdynamic (pkid TEXT NOT NULL PRIMARY KEY);
CREATE TRIGGER hlog_insert AFTER INSERT ON rehomeaxl WHEN NEW.element = 'hlogStatus'
BEGIN DELETE FROM rehomehlogdynamic WHERE pkid = NEW.owner;
	INSERT INTO rehomehlogdynamic SELECT NEW.owner WHERE NEW.value = 'Off'; END;
CREATE TRIGGER hlog_update AFTER UPDATE ON rehomeaxl WHEN NEW.element = 'hlogStatus'
BEGIN DELETE FROM rehomehlogdynamic WHERE pkid = OLD.owner;
	INSERT INTO rehomehlogdynamic SELECT NEW.owner WHERE NEW.value = 'Off'; END;
CREATE TRIGGER hlog_delete AFTER DELETE ON rehomeaxl WHEN OLD.element = 'hlogStatus'
BEGIN DELETE FROM rehomehlogdynamic WHERE pkid = OLD.owner; END;
