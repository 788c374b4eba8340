-- Version 6, part 2: what an import could not represent (sim/admin/unchecked.h).
CREATE TABLE rehomeunchecked (
	kind TEXT NOT NULL,
	name TEXT NOT NULL,
	partition TEXT NOT NULL DEFAULT '',
	reason TEXT NOT NULL,
	PRIMARY KEY (kind, name, partition)
);

-- Earlier imports blocked the patterns, and emptied the groups and lists, that they could not follow.
INSERT INTO rehomeunchecked (kind, name, reason)
SELECT 'database', 'earlier import', 'if an older Rehome imported it, gateways, local route groups,'
	|| ' SRST references and voice mail ports were left out; import the export again'
WHERE EXISTS (SELECT 1 FROM numplan WHERE tkpatternusage = 5 AND blockenable = 't'
		AND pkid NOT IN (SELECT fknumplan FROM devicenumplanmap))
	OR EXISTS (SELECT 1 FROM routegroup WHERE pkid NOT IN (SELECT fkroutegroup FROM routegroupdevicemap))
	OR EXISTS (SELECT 1 FROM device WHERE tkclass = 7 AND tkproduct = 100090
		AND pkid NOT IN (SELECT fkdevice FROM routelist));

-- The rows about numbers and patterns, in either spelling of a leading plus sign.
CREATE VIEW rehomeuncheckednumber AS SELECT n.pkid, u.rowid AS id, u.kind, u.reason
	FROM numplan AS n CROSS JOIN rehomeunchecked AS u
	ON u.kind = CASE n.tkpatternusage WHEN 0 THEN 'parknumber' WHEN 2 THEN 'number'
		WHEN 3 THEN 'translation' WHEN 5 THEN 'routepattern' WHEN 7 THEN 'huntpilot' END
	AND u.name IN (ltrim(n.dnorpattern, '\'), '\' || ltrim(n.dnorpattern, '\'))
	AND u.partition = coalesce((SELECT name FROM routepartition WHERE pkid = n.fkroutepartition), '');

-- A row follows its object's name, and is deleted with the object.
CREATE TRIGGER unchecked_number_delete BEFORE DELETE ON numplan
BEGIN DELETE FROM rehomeunchecked
	WHERE rowid IN (SELECT id FROM rehomeuncheckednumber WHERE pkid = OLD.pkid); END;
CREATE TRIGGER unchecked_number_rename BEFORE UPDATE OF dnorpattern, fkroutepartition ON numplan
WHEN NEW.dnorpattern <> OLD.dnorpattern OR NEW.fkroutepartition IS NOT OLD.fkroutepartition
BEGIN UPDATE OR REPLACE rehomeunchecked SET name = NEW.dnorpattern,
	partition = coalesce((SELECT name FROM routepartition WHERE pkid = NEW.fkroutepartition), '')
	WHERE rowid IN (SELECT id FROM rehomeuncheckednumber WHERE pkid = OLD.pkid); END;
CREATE TRIGGER unchecked_device_delete AFTER DELETE ON device WHEN OLD.tkclass IN (7, 18)
BEGIN DELETE FROM rehomeunchecked
	WHERE kind IN ('routelist', 'huntlist', 'siptrunk') AND name = OLD.name COLLATE NOCASE; END;
CREATE TRIGGER unchecked_device_rename AFTER UPDATE OF name ON device WHEN OLD.tkclass IN (7, 18)
BEGIN UPDATE OR REPLACE rehomeunchecked SET name = NEW.name
	WHERE kind IN ('routelist', 'huntlist', 'siptrunk') AND name = OLD.name COLLATE NOCASE; END;
CREATE TRIGGER unchecked_route_group_delete AFTER DELETE ON routegroup
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'routegroup' AND name = OLD.name; END;
CREATE TRIGGER unchecked_route_group_rename AFTER UPDATE OF name ON routegroup
BEGIN UPDATE OR REPLACE rehomeunchecked SET name = NEW.name
	WHERE kind = 'routegroup' AND name = OLD.name; END;
CREATE TRIGGER unchecked_line_group_delete AFTER DELETE ON linegroup
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'linegroup' AND name = OLD.name; END;
CREATE TRIGGER unchecked_line_group_rename AFTER UPDATE OF name ON linegroup
BEGIN UPDATE OR REPLACE rehomeunchecked SET name = NEW.name
	WHERE kind = 'linegroup' AND name = OLD.name; END;
CREATE TRIGGER unchecked_partition_delete AFTER DELETE ON routepartition
BEGIN DELETE FROM rehomeunchecked
	WHERE (kind = 'partition' AND name = OLD.name) OR partition = OLD.name; END;
CREATE TRIGGER unchecked_partition_rename AFTER UPDATE OF name ON routepartition
WHEN NEW.name <> OLD.name
BEGIN UPDATE OR REPLACE rehomeunchecked SET name = NEW.name
		WHERE kind = 'partition' AND name = OLD.name;
	UPDATE OR REPLACE rehomeunchecked SET partition = NEW.name WHERE partition = OLD.name; END;

-- A target, a member or a destination completes the object.
CREATE TRIGGER unchecked_target AFTER INSERT ON devicenumplanmap
WHEN EXISTS (SELECT 1 FROM rehomeunchecked WHERE kind = 'routepattern')
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'routepattern'
	AND rowid IN (SELECT id FROM rehomeuncheckednumber WHERE pkid = NEW.fknumplan); END;
CREATE TRIGGER unchecked_route_group_member AFTER INSERT ON routegroupdevicemap
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'routegroup'
	AND name = (SELECT name FROM routegroup WHERE pkid = NEW.fkroutegroup); END;
CREATE TRIGGER unchecked_line_group_member AFTER INSERT ON linegroupnumplanmap
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'linegroup'
	AND name = (SELECT name FROM linegroup WHERE pkid = NEW.fklinegroup); END;
CREATE TRIGGER unchecked_list_member AFTER INSERT ON routelist
BEGIN DELETE FROM rehomeunchecked WHERE kind IN ('routelist', 'huntlist')
	AND name = (SELECT name FROM device WHERE pkid = NEW.fkdevice); END;
CREATE TRIGGER unchecked_destination AFTER INSERT ON siptrunkdestination
BEGIN DELETE FROM rehomeunchecked WHERE kind = 'siptrunk' AND name = (SELECT d.name FROM sipdevice AS s
	JOIN device AS d ON d.pkid = s.fkdevice WHERE s.pkid = NEW.fksipdevice); END;

-- CallManagers reject the calls of these patterns, so they must read them again.
CREATE TRIGGER unchecked_insert AFTER INSERT ON rehomeunchecked
WHEN NEW.kind IN ('routepattern', 'translation')
BEGIN INSERT INTO rehomechange (tablename, rowpkid, operation, name)
	SELECT 'numplan', pkid, 'update', dnorpattern FROM numplan WHERE tkpatternusage IN (3, 5)
	AND dnorpattern IN (ltrim(NEW.name, '\'), '\' || ltrim(NEW.name, '\')); END;
CREATE TRIGGER unchecked_delete AFTER DELETE ON rehomeunchecked
WHEN OLD.kind IN ('routepattern', 'translation')
BEGIN INSERT INTO rehomechange (tablename, rowpkid, operation, name)
	SELECT 'numplan', pkid, 'update', dnorpattern FROM numplan WHERE tkpatternusage IN (3, 5)
	AND dnorpattern IN (ltrim(OLD.name, '\'), '\' || ltrim(OLD.name, '\')); END;
