start()
for _, sides in ipairs { { "ccm1:callmanager", "phones" }, { "phones", "ccm1:callmanager" } } do
	local m = mark()
	c:drop_link(sides[1], sides[2], { one_way = true })
	move(sccp, "ccm2", m, 0, 12)
	move(sccp, "ccm1", m, 0, 75)
	move(sip, "ccm1", m, 0, 135)
end
