-- Version 14: as in CUCM, the number of a CTI port (model 72) or route point (model 73) cannot be in a
-- line group. Existing members stay, and the audit reports them.
CREATE TRIGGER cti_member BEFORE INSERT ON linegroupnumplanmap
BEGIN SELECT RAISE(ABORT, 'RH_MEMBER_IS_CTI') FROM devicenumplanmap AS m
	JOIN device AS d ON d.pkid = m.fkdevice
	WHERE m.fknumplan = NEW.fknumplan AND d.tkmodel IN (72, 73);
END;
CREATE TRIGGER cti_member_update BEFORE UPDATE OF fklinegroup, fknumplan ON linegroupnumplanmap
WHEN NEW.fklinegroup <> OLD.fklinegroup OR NEW.fknumplan <> OLD.fknumplan
BEGIN SELECT RAISE(ABORT, 'RH_MEMBER_IS_CTI') FROM devicenumplanmap AS m
	JOIN device AS d ON d.pkid = m.fkdevice
	WHERE m.fknumplan = NEW.fknumplan AND d.tkmodel IN (72, 73);
END;
CREATE TRIGGER cti_line BEFORE INSERT ON devicenumplanmap
WHEN EXISTS (SELECT 1 FROM linegroupnumplanmap WHERE fknumplan = NEW.fknumplan)
BEGIN SELECT RAISE(ABORT, 'RH_CTI_LINE_IS_MEMBER') FROM device
	WHERE pkid = NEW.fkdevice AND tkmodel IN (72, 73);
END;
CREATE TRIGGER cti_line_update BEFORE UPDATE OF fkdevice, fknumplan ON devicenumplanmap
WHEN (NEW.fkdevice <> OLD.fkdevice OR NEW.fknumplan <> OLD.fknumplan)
	AND EXISTS (SELECT 1 FROM linegroupnumplanmap WHERE fknumplan = NEW.fknumplan)
BEGIN SELECT RAISE(ABORT, 'RH_CTI_LINE_IS_MEMBER') FROM device
	WHERE pkid = NEW.fkdevice AND tkmodel IN (72, 73);
END;
CREATE TRIGGER cti_model BEFORE UPDATE OF tkmodel ON device
WHEN NEW.tkmodel IN (72, 73) AND OLD.tkmodel NOT IN (72, 73)
BEGIN SELECT RAISE(ABORT, 'RH_CTI_LINE_IS_MEMBER') FROM devicenumplanmap AS m
	JOIN linegroupnumplanmap AS g ON g.fknumplan = m.fknumplan WHERE m.fkdevice = NEW.pkid;
END;
