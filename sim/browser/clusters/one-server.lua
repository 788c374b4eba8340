-- One server, and so no redundancy.
return {
	nodes = { "ccm1" },
	groups = { Office = { "ccm1" } },
	pools = { Office = "Office" },
	phones = { { "SEP000000001001", count = 8, dn = "1001" } },
}
