-- Version 11: the phones of the 9800 series. Cisco's product numbers for them are not known.

INSERT OR IGNORE INTO typemodel (enum, name, moniker) VALUES
	(36345, 'Cisco 9841', 'MODEL_CISCO_9841'), (36347, 'Cisco 9861', 'MODEL_CISCO_9861'),
	(36348, 'Cisco 9851', 'MODEL_CISCO_9851'), (36350, 'Cisco 9871', 'MODEL_CISCO_9871'),
	(36353, 'Cisco 9861NR', 'MODEL_CISCO_9861NR'), (36354, 'Cisco 9871NR', 'MODEL_CISCO_9871NR');
INSERT OR IGNORE INTO typeproduct (enum, name, moniker, tkmodel)
	SELECT 100000 + enum, name, replace(moniker, 'MODEL_', 'PRODUCT_'), enum FROM typemodel
	WHERE enum IN (36345, 36347, 36348, 36350, 36353, 36354)
		AND NOT EXISTS (SELECT 1 FROM typeproduct WHERE tkmodel = typemodel.enum);

-- An existing cluster keeps the earlier default of this parameter. A new database has no nodes yet.
INSERT INTO processconfig (pkid, tkservice, paramname, paramvalue)
	SELECT '00000000-1111-0000-0011-000000000001', 2,
		'Maximum Outstanding Opens Per CallManager', '256'
	WHERE EXISTS (SELECT 1 FROM callmanager) AND NOT EXISTS (SELECT 1 FROM processconfig
		WHERE paramname = 'Maximum Outstanding Opens Per CallManager' COLLATE NOCASE
			AND fkprocessnode = '00000000-1111-0000-0000-000000000000');
