-- The call center's application crashes while a customer hears its menu.
local c = cluster "call-center"
local customers = c:gateway "office-gw"
c:talk("1002", "1003")
advance "1s"
customers:call "5555000"
customers:wait_for_state "CONNECTED"
advance "3s"
c:kill "app:Call-center"
advance "3s"
assert(c:why("office-gw"):find "was dropped")
customers:call "5555000"
c:phone("1001"):wait_for_state "RINGING"
c:phone("1001"):answer()
advance "2s"
say "The customer in the menu was cut off. The next one was forwarded to the operator, 1001."
