admin "change linegroup first --distributealgorithm longest_idle --busy stop"
serves("SEP1", "SEPA")
serves("SEP2", "SEPB")

-- A call that was not hunted counts too.
off_hook "SEP3"
hang_up "SEP3"
serves("SEP1", "SEPB")

-- A member with a call is skipped, although it is below its busy trigger and the option is stop.
serves("SEP2", "SEPA")
off_hook "SEP3"
visits "SEP1 SEP2 SEP4 SEPNA"

-- What counts is the end of a call, not its start. The order survives a failover.
hang_up "SEP3"
c:kill("ccm3", "callmanager")
advance "1s"
serves("SEP1", "SEPA")
serves("SEP2", "SEPA")
serves("SEP3", "SEPA")

-- If no member is idle, the option applies.
admin "change linegroup first --members 1013"
off_hook "SEP3"
visits "SEPBUSY"
