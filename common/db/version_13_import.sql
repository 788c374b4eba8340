-- Version 13: the objects that `rehome import` has added, or that a complete export has listed.
-- A later export removes only these. `complete` is 't' if a complete export has listed the object.
CREATE TABLE rehomeimported (
	pkid TEXT PRIMARY KEY,
	complete FLAG NOT NULL
) WITHOUT ROWID;
