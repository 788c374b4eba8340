package rehome.conformance;

import static rehome.conformance.ApiNames.constant;
import static rehome.conformance.ApiNames.ifPresent;
import static rehome.conformance.Session.hasId;
import static rehome.conformance.Session.list;

import com.cisco.jtapi.extensions.*;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.callcontrol.CallControlTerminalConnection;
import javax.telephony.callcontrol.events.CallCtlEv;
import javax.telephony.events.*;
import javax.telephony.media.events.MediaTermConnDtmfEv;

/**
 * Turns events and the state of calls into the words of the log. Each value is a role, the name of
 * a constant, the position of a call or a Boolean, which is what keeps private data out.
 */
final class FlowValues {
    private final Session session;
    private final Map<String, String> fields = new LinkedHashMap<>();
    private Object event;

    FlowValues(Session session) {
        this.session = session;
    }

    Event describe(Observer.Received received) {
        fields.clear();
        event = received.event;
        attribute("cause", Ev.class, e -> cause(e.getCause()));
        attribute("ctl", CallCtlEv.class, e -> cause(e.getCallControlCause()));
        // An older jar can lack any of Cisco's types, and then sends no such event.
        ifPresent(() -> {
            attribute("cisco", CiscoCallEv.class, e -> e.getCiscoCause() == 0 ? Event.NORMAL
                    : constant(e.getCiscoCause(), "CAUSE_", CiscoCallEv.class));
            attribute("reason", CiscoCallEv.class,
                    e -> constant(e.getCiscoFeatureReason(), "REASON_", CiscoFeatureReason.class));
        });
        attribute("meta", CallEv.class, e -> constant(e.getMetaCode(), "META_", Ev.class));
        ifPresent(this::describeTransfer);
        ifPresent(this::describeConference);
        ifPresent(() -> attribute("final", CiscoCallChangedEv.class,
                e -> position(e.getSurvivingCall())));
        ifPresent(() -> attribute("held", CiscoConsultCallActiveEv.class,
                e -> role(e.getHeldTerminalConnection())));
        attribute("digit", MediaTermConnDtmfEv.class,
                e -> e.getDtmfDigit() == '5' ? "5" : Lab.OTHER); // the only one that flows send
        ifPresent(() -> {
            attribute("park", CiscoAddrParkStatusEv.class,
                    e -> ApiNames.oneOf(e.getParkState(), CiscoAddrParkStatusEv.class, "PARKED",
                            "REMINDER", "RETRIEVED", "ABANDONED", "FORWARDED"));
            attribute("parked", CiscoAddrParkStatusEv.class,
                    e -> session.lab.roleOfNumber(e.getParkedParty()));
        });
        ifPresent(() -> {
            attribute("call-id", CiscoRTPInputStartedEv.class, e -> firstWith(e.getCallID()));
            attribute("handle", CiscoRTPInputStartedEv.class, e -> owner(e.getCiscoRTPHandle()));
        });
        fields.values().removeIf(Event.NORMAL::equals);
        Event result = new Event(event instanceof CallEv ? position(((CallEv) event).getCall()) : 0,
                received.name, subject());
        result.attributes.putAll(fields);
        return result;
    }

    private void describeTransfer() {
        attribute("controller", CiscoTransferStartEv.class, e -> role(e.getTransferController()));
        attribute("controller-address", CiscoTransferStartEv.class,
                e -> session.roleOf(e.getTransferControllerAddress()));
        attribute("final", CiscoTransferStartEv.class, e -> position(e.getFinalCall()));
        attribute("controller", CiscoTransferEndEv.class, e -> role(e.getTransferController()));
        attribute("success", CiscoTransferEndEv.class, e -> e.isSuccess());
    }

    private void describeConference() {
        attribute("controller", CiscoConferenceStartEv.class,
                e -> role(e.getHeldConferenceController()));
        attribute("controller-address", CiscoConferenceStartEv.class,
                e -> session.roleOf(e.getConferenceControllerAddress()));
        attribute("final", CiscoConferenceStartEv.class, e -> position(e.getFinalCall()));
        attribute("success", CiscoConferenceEndEv.class, e -> e.isSuccess());
    }

    /** The newest active call. Its identifiers are compared with those of the other provider. */
    Map<String, String> state(Session other) {
        fields.clear();
        CiscoCall call = session.activeCall();
        put("call", () -> call == null ? "none" : position(call));
        if (call == null) {
            return fields;
        }
        put("calling", () -> session.roleOf(call.getCallingAddress()));
        put("called", () -> session.roleOf(call.getCalledAddress()));
        put("current-calling", () -> session.roleOf(call.getCurrentCallingAddress()));
        put("current-called", () -> session.roleOf(call.getCurrentCalledAddress()));
        put("modified-calling", () -> session.roleOf(call.getModifiedCallingAddress()));
        put("modified-called", () -> session.roleOf(call.getModifiedCalledAddress()));
        put("last-redirected", () -> session.roleOf(call.getLastRedirectedAddress()));
        put("calling-pi", () -> call.getCallingAddressPI());
        put("current-calling-pi", () -> call.getCurrentCallingAddressPI());
        put("call-id", () -> firstWith(call.getCallID()));
        put("call-id-shared", () -> other.find(call).isPresent());
        CiscoCallID id = call.getCallID();
        put("call-id-packed",
                () -> id.intValue() == (id.getCallManagerID() << 24 | id.getGlobalCallID()));
        put("connections", () -> list(call.getConnections()).stream().map(this::role).sorted()
                .collect(Collectors.joining("+")));
        list(call.getConnections()).forEach(party -> putParty((CiscoConnection) party));
        return new TreeMap<>(fields);
    }

    private void putParty(CiscoConnection party) {
        put("connection:" + role(party),
                () -> constant(party.getCallControlState(), "", CallControlConnection.class));
        put("reason:" + role(party),
                () -> constant(party.getReason(), "REASON_", CiscoConnection.class));
        put("type:" + role(party), () -> ApiNames.oneOf(
                ((CiscoAddress) party.getAddress()).getType(), CiscoAddress.class, "INTERNAL",
                "EXTERNAL", "EXTERNAL_UNKNOWN", "UNKNOWN", "MONITORING_TARGET", "HUNT_PILOT"));
        for (TerminalConnection leg : list(party.getTerminalConnections())) {
            put("terminal:" + role(leg), () -> constant(((CallControlTerminalConnection) leg)
                    .getCallControlState(), "", CallControlTerminalConnection.class));
        }
    }

    private <T> void attribute(String key, Class<T> type, Function<T, Object> getter) {
        if (type.isInstance(event)) {
            put(key, () -> getter.apply(type.cast(event)));
        }
    }

    /**
     * A getter that fails, or that this jar lacks, is a result too. Pass a lambda, because a method
     * reference would be linked by the caller.
     */
    private void put(String key, Callable<Object> getter) {
        try {
            fields.put(key, "" + getter.call());
        } catch (Exception | LinkageError e) {
            fields.put(key, ApiNames.exception(e).replace(' ', ':'));
        }
    }

    private String subject() {
        if (event instanceof TermConnEv) {
            return role(((TermConnEv) event).getTerminalConnection());
        } else if (event instanceof ConnEv) {
            return role(((ConnEv) event).getConnection());
        } else if (event instanceof AddrEv) {
            return session.roleOf(((AddrEv) event).getAddress());
        }
        return event instanceof TermEv
                ? session.lab.roleOfDevice(((TermEv) event).getTerminal().getName()) : "";
    }

    private static String cause(int value) {
        return constant(value, "CAUSE_", CallCtlEv.class, CiscoOutOfServiceEv.class,
                CiscoCallEv.class);
    }

    private String role(Connection party) {
        return session.roleOf(party.getAddress());
    }

    private String role(TerminalConnection leg) {
        return leg == null ? "null" : session.lab.roleOfDevice(leg.getTerminal().getName());
    }

    private int position(Call call) {
        return session.observer.calls.indexOf(call) + 1;
    }

    private int firstWith(CiscoCallID id) {
        return position(session.observer.calls.stream().filter(call -> hasId(call, id)).findFirst()
                .orElse(null));
    }

    /** The party whose connection ID equals the handle. */
    private String owner(CiscoRTPHandle handle) {
        return session.observer.calls.stream().flatMap(call -> list(call.getConnections()).stream())
                .filter(party -> handle != null && handle.getHandle()
                        == ((CiscoConnection) party).getConnectionID().intValue())
                .map(this::role).findFirst().orElse("none");
    }
}
