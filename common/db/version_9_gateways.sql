-- Version 9: settings that a real gateway has in its own configuration.

CREATE TABLE rehome_add_device (
	gatewaychannels INTEGER NOT NULL DEFAULT 0 CONSTRAINT RH_GATEWAY_CHANNELS
		CHECK (gatewaychannels BETWEEN 0 AND 900),
	gatewayanswer FLAG NOT NULL DEFAULT 'f',
	gatewaycircuit INTEGER NOT NULL DEFAULT 1,
	gatewaypreserve FLAG NOT NULL DEFAULT 'f',
	gatewayswitchback INTEGER NOT NULL DEFAULT 1,
	gatewayswitchbackdelay INTEGER NOT NULL DEFAULT 10 CONSTRAINT RH_GATEWAY_DELAY
		CHECK (gatewayswitchbackdelay BETWEEN 1 AND 1440),
	gatewayswitchbacktime TEXT CONSTRAINT RH_GATEWAY_TIME
		CHECK (gatewayswitchbacktime GLOB '[0-2][0-9]:[0-5][0-9]' AND gatewayswitchbacktime < '24'),
	-- Patterns separated by commas. A dot can only follow an access code of one digit.
	gatewaysrstpatterns TEXT CONSTRAINT RH_GATEWAY_PATTERNS
		CHECK (length(gatewaysrstpatterns) <= 50 AND gatewaysrstpatterns NOT GLOB '*[^][0-9*#X!.,-]*'
		AND gatewaysrstpatterns NOT GLOB '*[^,]?.*'
		AND ',' || gatewaysrstpatterns || ',' NOT GLOB '*[.,][.,]*'
		-- Brackets enclose one ascending range of digits.
		AND gatewaysrstpatterns || ',' NOT GLOB '*[[-][^0-9]*'
		AND gatewaysrstpatterns || ',' NOT GLOB '*[[]?[^-]*' AND gatewaysrstpatterns || ',' NOT GLOB '*-?[^]]*'
		AND ',,' || gatewaysrstpatterns NOT GLOB '*[^[]?-*' AND ',,' || gatewaysrstpatterns NOT GLOB '*[^-]?]*'
		AND gatewaysrstpatterns NOT GLOB '*[1-9]-0*' AND gatewaysrstpatterns NOT GLOB '*[2-9]-1*'
		AND gatewaysrstpatterns NOT GLOB '*[3-9]-2*' AND gatewaysrstpatterns NOT GLOB '*[4-9]-3*'
		AND gatewaysrstpatterns NOT GLOB '*[5-9]-4*' AND gatewaysrstpatterns NOT GLOB '*[6-9]-5*'
		AND gatewaysrstpatterns NOT GLOB '*[7-9]-6*' AND gatewaysrstpatterns NOT GLOB '*[8-9]-7*'
		AND gatewaysrstpatterns NOT GLOB '*[9-9]-8*')
);
