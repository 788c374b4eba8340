-- A Rehome cluster. 'rehome reference topologies' describes the fields.
return {
  nodes = {
    "ccm1",
    "ccm2",
    "ccm3",
  },
  groups = {
    east = { "ccm1", "ccm2" },
    west = { "ccm2", "ccm3" },
  },
  pools = {
    branch = "east",
    east = { group = "east", media_list = "all" },
    west = "west",
  },
  sites = {
    backup = { nodes = { "ccm3" } },
    branch = { pools = { { "branch", srst = true, connection_monitor = 60 } }, apps = { "desk" } },
  },
  media_resources = {
    { "CFB_2", type = "bridge", pool = "west", node = "ccm2" },
    { "MOH_2", type = "music", pool = "west", node = "ccm2" },
    { "MTP_3", type = "mtp", pool = "west", node = "ccm3", capacity = 2 },
    { "XCODE", type = "transcoder", pool = "west" },
  },
  media_groups = {
    { "first", members = { "CFB_2", "MTP_3" } },
    { "second", members = { "MOH_2", "XCODE" } },
  },
  media_lists = {
    { "all", groups = { "first", "second" } },
  },
  partitions = {
    "Intern",
  },
  search_spaces = {
    All = { "Intern" },
  },
  dial_rules = {
    Short = { "1..." },
  },
  sip_trunks = {
    { "carrier", destinations = { "127.c.0.90" }, pool = "east", transport = "udp", ping = true },
  },
  gateways = {
    { "branch-gw", protocol = "H.323", pool = "branch", significant_digits = 4, channels = 2,
      answer = true, preserve = true, srst_patterns = { "9.[2-9]XXXXXX", "911" } },
    { "hq-gw", protocol = "MGCP", pool = "east", significant_digits = 4, channels = 23,
      circuit = "cas", switchback = "delayed", switchback_delay = 3 },
  },
  route_groups = {
    { "hq", gateways = { "hq-gw" } },
    { "router", gateways = { "branch-gw" } },
  },
  local_route_groups = {
    { "local" },
  },
  pool_route_groups = {
    { "branch", local_group = "local", route_group = "router" },
    { "east", local_group = "local", route_group = "hq" },
  },
  route_lists = {
    { "emergency", group = "east", route_groups = { "local" } },
  },
  translations = {
    { "7702", mask = "1002" },
  },
  route_patterns = {
    { "9.!", partition = "Intern", description = "'quoted'", gateway = "hq-gw" },
    { "911", route_list = "emergency" },
  },
  park_numbers = {
    { "7700", node = "ccm1" },
  },
  pickup_groups = {
    { "Desk", number = "7701" },
  },
  phones = {
    { "SEPA", dn = "1001", enbloc = true, pool = "east" },
    { "SEPB", dn = "1002", pool = "west" },
    { "SEPC", dn = "1003", model = 7961, sip = true, pool = "west" },
    { "SEPD", dn = "1004", extension_mobility = true, pool = "west" },
    { "SEPE", dn = "1005", pool = "east", mtp_required = true },
    { "SEPX", dn = "2001", pool = "branch" },
  },
  route_points = {
    { "CTIRP_5000", dn = "5000", pool = "east", description = "Zürich, \"main\"" },
  },
  ports = {
    { "CTIP_6001", dn = "6001", pool = "west" },
    { "CTIP_6201", dn = "6201", pool = "east" },
  },
  voice_mail_ports = {
    { "VM1", dn = "8001", pool = "west" },
  },
  numbers = {
    { "3001", cfur = "1001" },
  },
  line_groups = {
    { "Desk", algorithm = "circular", members = { "1001", "1002" } },
  },
  hunt_lists = {
    { "Reception", group = "west", line_groups = { "Desk" } },
  },
  hunt_pilots = {
    { "7000", hunt_list = "Reception", max_hunt = 60 },
  },
  voice_mail_pilots = {
    { "8001" },
  },
  directory_servers = {
    { "ldap1" },
    { "ldap2", site = "backup", port = 636, tls = true },
  },
  user_groups = {
    { "Operators" },
  },
  device_profiles = {
    { "Zoe Desk", lines = { "3001" }, users = { "zoe" } },
  },
  login_services = {
    { "Extension Mobility", nodes = { "ccm2" } },
  },
  users = {
    zoe = { groups = { "Standard CTI Enabled" }, devices = { "SEPA" },
      password_hash = "$argon2id$v=19$m=8,t=1,p=1$V5W4vdBoAgduYi8Rgca67g$Qe0ns6UbtWfrjh0J4PPW8DrcgiHrwa/FdfCx+3/o400" },
    ivr = { application = true,
      groups = { "Standard CTI Allow Control of All Devices", "Standard CTI Enabled" },
      devices = { "CTIP_6001" },
      password_hash = "$argon2id$v=19$m=8,t=1,p=1$p9spB8AgdcD8Rfi4prl8xA$Vc6JlRVSVE7KxJ+8BsL/ad9FL9tmFyk5xdjBTGx1Jy8" },
  },
  apps = {
    menu = { kind = "autoattendant", user = "ivr", ctimanagers = { "ccm3", "ccm2" },
      config = {
        menus = { welcome = { keys = { ["7"] = "1002" }, say = "Dial 7." } },
        operator = "1001",
        ports = { "CTIP_6201" },
        route_point = "CTIRP_5000",
      } },
  },
  parameters = {
    ["CDR Enabled Flag"] = true,
  },
}
