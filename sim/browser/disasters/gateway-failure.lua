-- A branch loses the only gateway that its emergency calls can use.
local c = cluster "call-center"
c:talk("1002", "1003")
c:talk("2001", "2002")
advance "3s"
c:gateway("boston-gw"):unplug()
advance "3s"
c:phone("2003"):call "912125550123"
c:phone("2003"):wait_for_state "CONNECTED"
advance "2s"
c:phone("2004"):call "911"
c:phone("2004"):wait_for_state "REORDER"
advance "1s"
say "Boston's outside calls use the office's gateway, but 911 has no second route."
