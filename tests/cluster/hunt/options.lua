local function try(option, outcomes)
	for i, value in ipairs { "this-group", "next-group", "stop", "next-member" } do
		admin(("change linegroup first --%s %s"):format(option, value))
		visits(outcomes[i])
	end
end

try("noanswer", { "SEP1 SEP2 SEP3 SEPNA", "SEP1 SEP4 SEPNA", "SEP1 SEPNA", "SEP1 SEP2 SEP3 SEP4 SEPNA" })

off_hook "SEP1"
admin "change linegroup first --members 1013,1011"
try("busy", { "SEP3 SEPNA", "SEP3 SEP4 SEPNA", "SEP3 SEPNA", "SEP3 SEP4 SEPNA" })
admin "change linegroup first --members 1011,1013"
try("busy", { "SEP3 SEP4 SEPNA", "SEP4 SEPNA", "SEPBUSY", "SEP3 SEP4 SEPNA" })
hang_up "SEP1"

admin "change linegroup first --members 1019,1013"
try("notavailable", { "SEP3 SEP4 SEPNA", "SEP4 SEPNA", "SEPBUSY", "SEP3 SEP4 SEPNA" })

-- A member that declines counts as busy.
admin "change linegroup first --members 1013,1011 --busy next-group"
act(app, "call", "SEPA", "7000")
act(app, "drop", "SEP3")
rings "SEP4"
hang_up "SEPA"

-- An empty line group ends hunting.
admin "change linegroup first --members ''"
visits "SEPBUSY"
