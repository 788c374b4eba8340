-- The topology of the conformance flows. flows.ini assigns their roles.
return {
  nodes = { "ccm1", "ccm2", "ccm3" },
  groups = { main = { "ccm2", "ccm3" } },
  pools = { office = "main" },
  park_numbers = { { "7100", node = "ccm2" } },
  pickup_groups = { { "sales", number = "7900" }, { "support", number = "7901" } },
  phones = {
    { "A", dn = "1001" },
    { "B", lines = { { dn = "1002", pickup_group = "sales", busy_trigger = 4 }, { dn = "1102" } } },
    { "C", dn = "1003", pickup_group = "sales" },
    { "D", dn = "1004", pickup_group = "support", busy_trigger = 1 },
    { "X", dn = "2000" },
    { "Y", dn = "2000" },
    { "U", dn = "3000", model = "Third-party SIP Device (Basic)", digest_user = "u",
      digest_password = "u" },
  },
  ports = { { "P", dn = "6001" } },
  route_points = { { "R", dn = "50XX", cfna = "1003", ring = 9 } },
  line_groups = {
    { "in-turn", algorithm = "top_down", rna_timeout = 3, members = { "1002", "1003" } },
    { "at-once", algorithm = "broadcast", members = { "1002", "1003" } },
  },
  hunt_lists = {
    { "in-turn", group = "main", line_groups = { "in-turn" } },
    { "at-once", group = "main", line_groups = { "at-once" } },
  },
  hunt_pilots = { { "7000", hunt_list = "in-turn" }, { "7001", hunt_list = "at-once" } },
  sip_trunks = { { "OUT", destinations = { "127.c.0.90" }, transport = "udp" } },
  route_patterns = { { "9.XXXXXXX", discard = "PreDot", trunk = "OUT" } },
  users = {
    app = {
      application = true,
      password = "app",
      groups = { "Standard CTI Enabled", "Standard CTI Allow Call Park Monitoring",
                 "Standard CTI Allow Calling Number Modification" },
      devices = { "A", "B", "C", "D", "X", "Y", "P", "R" },
    },
  },
  parameters = { ["Call Park Reversion Timer"] = 11 },
}
