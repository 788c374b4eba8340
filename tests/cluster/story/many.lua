-- Ended calls are dropped, oldest first.
call("2002", "4999")
says(c:why "2002", "matched 4999")
for _ = 1, 1002 do
	c:phone("1001"):call "61"
	advance "20ms"
	c:phone("1001"):hangup()
end
says(c:why "2002", "Its last call is no longer known", "1000 ended calls")
says(c:why "1001", "the patterns form a loop")
