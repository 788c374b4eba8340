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
  route_patterns = {
    { "9.!", partition = "Intern", description = "'quoted'", gateway = "hq-gw" },
    { "911", route_list = "emergency" },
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
    { "CTIRP_5000", dn = "5000", pool = "east" },
  },
  ports = {
    { "CTIP_6201", dn = "6201", pool = "east" },
    { "PORT", dn = "6001", pool = "west" },
  },
  numbers = {
    { "3001", cfur = "1001" },
  },
  directory_servers = {
    { "ldap1" },
    { "ldap2", site = "backup", port = 636, tls = true },
  },
  device_profiles = {
    { "Zoe Desk", lines = { "3001" }, users = { "zoe" } },
  },
  login_services = {
    { "Extension Mobility", nodes = { "ccm2" } },
  },
  users = {
    zoe = { groups = { "Standard CTI Enabled" }, devices = { "SEPA" },
      password_hash = "$argon2id$v=19$m=8,t=1,p=1$bO566voNN9K0tAtDpjE8Lg$TTts1miLeTFU41hNBQ/TPFdCLaRmck45dp0sYjvcjLQ" },
    ivr = { application = true,
      groups = { "Standard CTI Allow Control of All Devices", "Standard CTI Enabled" },
      devices = { "PORT" },
      password_hash = "$argon2id$v=19$m=8,t=1,p=1$/L2Bpbp4LdFvCB80LqfFWw$DileUTfyZ/8wKCnDFcHmAfgUNbLEibgHSA2dEyiHLug" },
  },
  apps = {
    menu = { kind = "autoattendant", user = "ivr", ctimanagers = { "ccm3", "ccm2" },
      config = { ["menus"] = { ["welcome"] = { ["keys"] = { ["7"] = "1002", }, ["say"] = "Dial 7.", }, }, ["operator"] = "1001", ["ports"] = { "CTIP_6201", }, ["route_point"] = "CTIRP_5000", } },
  },
  parameters = {
    ["CDR Enabled Flag"] = true,
  },
}
