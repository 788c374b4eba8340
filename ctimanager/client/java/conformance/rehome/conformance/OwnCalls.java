package rehome.conformance;

import com.cisco.jtapi.extensions.*;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.telephony.Call;
import javax.telephony.events.CallEv;

/**
 * The calls that one run of a flow has begun, and so may touch. They are identified by call ID,
 * which is the same in every provider. Numbers prove nothing, because a person can dial them too.
 */
final class OwnCalls {
    private final List<Call> begun = new ArrayList<>();
    /** Each is a call and the call to which its parties have moved, in the order of the events. */
    private final List<Call[]> moves = new CopyOnWriteArrayList<>();

    void add(Call call) {
        begun.add(call);
    }

    /** Takes the events of the test phones, on the jar's thread. */
    void note(CallEv event) {
        ApiNames.ifPresent(() -> {
            if (event instanceof CiscoTransferStartEv) {
                CiscoTransferStartEv start = (CiscoTransferStartEv) event;
                move(start.getTransferredCall(), start.getFinalCall());
            } else if (event instanceof CiscoConferenceStartEv) {
                CiscoConferenceStartEv start = (CiscoConferenceStartEv) event;
                Session.list(start.getConferencedCalls())
                        .forEach(call -> move(call, start.getFinalCall()));
            } else if (event instanceof CiscoCallChangedEv) {
                CiscoCallChangedEv change = (CiscoCallChangedEv) event;
                move(change.getOriginalCall(), change.getSurvivingCall());
            }
        });
    }

    private void move(Call from, Call to) {
        if (from != null && to != null) {
            moves.add(new Call[] {from, to});
        }
    }

    /** A call is no longer the kit's when somebody else's call has been merged into it. */
    boolean contains(Call call) {
        Set<Integer> ids = new HashSet<>();
        begun.forEach(own -> ids.add(id(own)));
        for (Call[] move : moves) {
            if (!ids.contains(id(move[0]))) {
                ids.remove(id(move[1]));
            }
        }
        return ids.contains(id(call));
    }

    /** Whether a party of one of these calls has moved to this call. */
    boolean leadTo(Call call) {
        return moves.stream().anyMatch(move -> id(move[1]) == id(call) && contains(move[0]));
    }

    private static int id(Call call) {
        return ((CiscoCall) call).getCallID().intValue();
    }
}
