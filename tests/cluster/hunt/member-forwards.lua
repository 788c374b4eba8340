admin "change number 1011 --cfadestination 1002 --cfbdestination 1002"
admin "change number 1013 --cfnadestination 1002 --cfnaduration 2"
admin "change linegroup first --members 1011,1019,1012,1013 --rnareversiontimeout 8"
visits "SEP1 SEP2 SEP3 SEP4 SEPNA"

admin "change number 1011 --cfadestination ''"
off_hook "SEP1"
visits "SEP2 SEP3 SEP4 SEPNA"
hang_up "SEP1"

-- The timeout also overrides T301, which limits other calls.
admin "change linegroup first --members 1011 --rnareversiontimeout 400"
act(app, "call", "SEPA", "7000")
advance "399s"
rings "SEP1"
hang_up "SEPA"
