-- Version 12: the directory URIs and alternate numbers of lines, for administrators' statements.
-- Rehome reads neither.

CREATE TABLE numplanuri (
	PKID,
	fknumplan TEXT NOT NULL REFERENCES numplan(pkid) ON DELETE CASCADE,
	fkroutepartition TEXT REFERENCES routepartition(pkid) ON DELETE SET NULL,
	uri TEXT
);
CREATE TABLE alternatenumber (
	PKID,
	fknumplan TEXT NOT NULL REFERENCES numplan(pkid) ON DELETE CASCADE,
	fkroutepartition TEXT REFERENCES routepartition(pkid) ON DELETE SET NULL,
	dnormask TEXT,
	tkglobalnumber INTEGER,
	isaar FLAG NOT NULL DEFAULT 'f'
);
