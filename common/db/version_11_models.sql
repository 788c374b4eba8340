-- Version 11: the phones of the 9800 series. Cisco's product numbers for them are not known.

INSERT OR IGNORE INTO typemodel (enum, name, moniker) VALUES
	(36345, 'Cisco 9841', 'MODEL_CISCO_9841'), (36347, 'Cisco 9861', 'MODEL_CISCO_9861'),
	(36348, 'Cisco 9851', 'MODEL_CISCO_9851'), (36350, 'Cisco 9871', 'MODEL_CISCO_9871'),
	(36353, 'Cisco 9861NR', 'MODEL_CISCO_9861NR'), (36354, 'Cisco 9871NR', 'MODEL_CISCO_9871NR');
INSERT OR IGNORE INTO typeproduct (enum, name, moniker, tkmodel)
	SELECT 100000 + enum, name, replace(moniker, 'MODEL_', 'PRODUCT_'), enum FROM typemodel
	WHERE enum IN (36345, 36347, 36348, 36350, 36353, 36354)
		AND NOT EXISTS (SELECT 1 FROM typeproduct WHERE tkmodel = typemodel.enum);
