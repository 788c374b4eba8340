-- Version 10: media resources, their groups and lists.
-- Users may have stored any rows in the group and list tables, so their rules are triggers.

INSERT OR IGNORE INTO typemodel (enum, name, moniker, tkclass) VALUES
	(52, 'Cisco IOS Conference Bridge (HDV2)', 'MODEL_IOS_CONFERENCE_BRIDGE', 4),
	(83, 'Cisco IOS Software Media Termination Point (HDV2)', 'MODEL_IOS_SOFTWARE_MTP', 5),
	(112, 'Cisco IOS Media Termination Point (HDV2)', 'MODEL_IOS_MTP', 5);

-- A device is a media resource only if it has a mediatype, so older rows of its classes stay unused.
CREATE TABLE rehome_add_device (
	mediatype INTEGER CONSTRAINT RH_MEDIA_TYPE CHECK (mediatype BETWEEN 1 AND 4),
	mediacapacity INTEGER NOT NULL DEFAULT 48
		CONSTRAINT RH_MEDIA_CAPACITY CHECK (mediacapacity BETWEEN 1 AND 10000),
	codecs INTEGER NOT NULL DEFAULT 1 CONSTRAINT RH_CODECS CHECK (codecs BETWEEN 1 AND 3)
);
CREATE INDEX rehome_media_resources ON device (mediatype) WHERE mediatype IS NOT NULL;
CREATE TRIGGER media_insert AFTER INSERT ON device WHEN NEW.mediatype IS NOT NULL
BEGIN UPDATE device SET mediatype = mediatype WHERE ctiid = NEW.ctiid; END;
-- The class and the model follow the type and the node.
CREATE TRIGGER media_update AFTER UPDATE OF mediatype, fkprocessnode ON device
WHEN NEW.mediatype IS NOT NULL
BEGIN SELECT CASE WHEN NEW.tkclass NOT IN (4, 5, 12) THEN RAISE(ABORT, 'RH_MEDIA_TYPE')
	WHEN NEW.mediatype = iif(NEW.fkprocessnode IS NULL, 4, 3) THEN RAISE(ABORT, 'RH_MEDIA_NODE')
	WHEN (SELECT count(*) FROM device WHERE mediatype IS NOT NULL) > 256
		THEN RAISE(ABORT, 'RH_MEDIA_FULL') END;
	UPDATE device SET tkclass = CASE mediatype WHEN 1 THEN 4 WHEN 4 THEN 12 ELSE 5 END,
		tkmodel = CASE mediatype WHEN 1 THEN iif(fkprocessnode IS NULL, 52, 50)
		WHEN 2 THEN iif(fkprocessnode IS NULL, 83, 110) WHEN 3 THEN 112 ELSE 70 END
	WHERE ctiid = NEW.ctiid; END;
CREATE TRIGGER media_delete BEFORE DELETE ON device WHEN OLD.mediatype IS NOT NULL
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_IN_USE') FROM mediaresourcegroupmember WHERE fkdevice = OLD.pkid; END;

-- AXL kept the list of a pool or device as text. An empty list selects no resources.
INSERT INTO mediaresourcelist (name) SELECT DISTINCT value FROM rehomeaxl
	WHERE element = 'mediaResourceListName' AND value <> ''
	AND value NOT IN (SELECT name FROM mediaresourcelist);
UPDATE devicepool SET fkmediaresourcelist = l.pkid FROM rehomeaxl AS a, mediaresourcelist AS l
	WHERE a.owner = devicepool.pkid AND a.element = 'mediaResourceListName' AND l.name = a.value;
UPDATE device SET fkmediaresourcelist = l.pkid FROM rehomeaxl AS a, mediaresourcelist AS l
	WHERE a.owner = device.pkid AND a.element = 'mediaResourceListName' AND l.name = a.value;
DELETE FROM rehomeaxl WHERE element = 'mediaResourceListName'
	AND owner IN (SELECT pkid FROM devicepool UNION ALL SELECT pkid FROM device);

CREATE TRIGGER media_group_insert AFTER INSERT ON mediaresourcegroup
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_GROUP_NAME') FROM mediaresourcegroup
	WHERE name = NEW.name AND (pkid <> NEW.pkid OR name = '' OR name GLOB '*,*'); END;
CREATE TRIGGER media_group_update AFTER UPDATE OF name ON mediaresourcegroup WHEN NEW.name <> OLD.name
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_GROUP_NAME') FROM mediaresourcegroup
	WHERE name = NEW.name AND (pkid <> NEW.pkid OR name = '' OR name GLOB '*,*'); END;
CREATE TRIGGER media_group_delete BEFORE DELETE ON mediaresourcegroup
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_IN_USE') FROM mediaresourcelistmember
		WHERE fkmediaresourcegroup = OLD.pkid;
	DELETE FROM rehomeaxl WHERE owner = OLD.pkid; END;
CREATE TRIGGER media_group_member AFTER INSERT ON mediaresourcegroupmember
BEGIN SELECT RAISE(ABORT, 'RH_ROUTE_MEMBER') FROM mediaresourcegroupmember WHERE pkid <> NEW.pkid
	AND fkmediaresourcegroup = NEW.fkmediaresourcegroup AND fkdevice = NEW.fkdevice; END;
CREATE TRIGGER media_list_insert AFTER INSERT ON mediaresourcelist
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_LIST_NAME') FROM mediaresourcelist
	WHERE name = NEW.name AND (pkid <> NEW.pkid OR name = ''); END;
CREATE TRIGGER media_list_update AFTER UPDATE OF name ON mediaresourcelist WHEN NEW.name <> OLD.name
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_LIST_NAME') FROM mediaresourcelist
	WHERE name = NEW.name AND (pkid <> NEW.pkid OR name = ''); END;
CREATE TRIGGER media_list_delete BEFORE DELETE ON mediaresourcelist
BEGIN SELECT RAISE(ABORT, 'RH_MEDIA_IN_USE') FROM devicepool WHERE fkmediaresourcelist = OLD.pkid;
	SELECT RAISE(ABORT, 'RH_MEDIA_IN_USE') FROM device WHERE fkmediaresourcelist = OLD.pkid;
	DELETE FROM rehomeaxl WHERE owner = OLD.pkid; END;
CREATE TRIGGER media_list_member AFTER INSERT ON mediaresourcelistmember
BEGIN SELECT RAISE(ABORT, 'RH_ROUTE_MEMBER') FROM mediaresourcelistmember WHERE pkid <> NEW.pkid
	AND fkmediaresourcelist = NEW.fkmediaresourcelist
	AND fkmediaresourcegroup = NEW.fkmediaresourcegroup; END;
