-- CUCM's stock templates and profiles (db_stock.h). They are not part of a schema version. The keys
-- are fixed, so an object has the same UUID in every cluster and a renamed one is not added again.

WITH numbered (model, number) AS (
	SELECT enum, substr(name, 7) FROM typemodel WHERE tkclass = 1 AND name GLOB 'Cisco [0-9]*'),
templates (model, protocol, name) AS (
	SELECT model, 0, 'Standard ' || number || ' SCCP' FROM numbered
	WHERE number GLOB '[67]9*' OR number GLOB '894?'
	UNION ALL SELECT model, 11, 'Standard ' || number || ' SIP' FROM numbered
	WHERE number NOT IN ('7902', '7910', '7935', '7936', '7937', '7985') AND number NOT GLOB '792?'
	UNION ALL VALUES (336, 11, 'Third-party SIP Device (Basic)'),
	(374, 11, 'Third-party SIP Device (Advanced)'), (503, 11, 'Standard Client Services Framework'),
	(562, 11, 'Standard Dual Mode for iPhone'), (575, 11, 'Standard Dual Mode for Android'),
	(652, 11, 'Standard Jabber for Tablet'), (30016, 0, 'Standard CIPC SCCP'),
	(30016, 11, 'Standard CIPC SIP'), (NULL, 11, 'Universal Device Template Button Layout'))
INSERT OR IGNORE INTO phonetemplate (pkid, name, usermodifiable, tkmodel, tkdeviceprotocol)
	SELECT printf('52656800-0001-4000-8000-%010d%02d', model, protocol), name, 'f',
		(SELECT enum FROM typemodel WHERE enum = model), protocol
	FROM templates WHERE lower(name) NOT IN (SELECT lower(name) FROM phonetemplate);

-- A security profile for each model and protocol that has a standard template. Models that AXL 11.5
-- does not know are left out of tkmodel, so that a list of the profiles is valid in all versions.
WITH profiles (model, protocol, name) AS (
	SELECT DISTINCT m.enum, t.tkdeviceprotocol, replace(replace(m.name, '(', ''), ')', '')
		|| ' - Standard ' || CASE t.tkdeviceprotocol WHEN 0 THEN 'SCCP' ELSE 'SIP' END
		|| ' Non-Secure Profile'
	FROM phonetemplate AS t JOIN typemodel AS m ON m.enum = t.tkmodel
	WHERE t.usermodifiable = 'f' AND t.tkdeviceprotocol IN (0, 11) AND m.name <> 'CTI Port'
	UNION ALL VALUES (NULL, 11, 'Universal Device Template - Model-independent Security Profile'))
INSERT OR IGNORE INTO securityprofile (pkid, name, tkmodel, tkdeviceprotocol, tktransport)
	SELECT printf('52656800-0002-4000-8000-%010d%02d', model, protocol), name,
		CASE WHEN model < 36336 THEN model END, protocol, 1
	FROM profiles WHERE lower(name) NOT IN (SELECT lower(name) FROM securityprofile);

WITH names (id, name) AS (VALUES (1, 'Standard Feature'), (2, 'Standard Assistant'),
	(3, 'Standard Manager'), (4, 'Standard Shared Mode Manager'), (5, 'Personal Conference User'),
	(6, 'Public Conference User'))
INSERT OR IGNORE INTO softkeytemplate (pkid, name)
	SELECT printf('52656800-0003-4000-8000-%012d', id), name
	FROM names WHERE lower(name) NOT IN (SELECT lower(name) FROM softkeytemplate);

WITH names (id, name) AS (VALUES (1, 'Standard SIP Profile For Cisco VCS'),
	(2, 'Standard SIP Profile For TelePresence Conferencing'),
	(3, 'Standard SIP Profile For TelePresence Endpoint'),
	(4, 'Standard SIP Profile for Mobile Device'))
INSERT OR IGNORE INTO sipprofile (pkid, name)
	SELECT printf('52656800-0004-4000-8000-%012d', id), name
	FROM names WHERE lower(name) NOT IN (SELECT lower(name) FROM sipprofile);

WITH names (id, name) AS (VALUES (1, 'Phantom'), (2, 'Shadow'))
INSERT OR IGNORE INTO location (pkid, name)
	SELECT printf('52656800-0005-4000-8000-%012d', id), name
	FROM names WHERE lower(name) NOT IN (SELECT lower(name) FROM location);

WITH names (id, name) AS (VALUES (1, 'Default'), (2, 'NoVoiceMail'))
INSERT OR IGNORE INTO voicemessagingprofile (pkid, name)
	SELECT printf('52656800-0006-4000-8000-%012d', id), name
	FROM names WHERE lower(name) NOT IN (SELECT lower(name) FROM voicemessagingprofile);
