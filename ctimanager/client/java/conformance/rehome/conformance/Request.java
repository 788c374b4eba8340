package rehome.conformance;

import com.cisco.jtapi.extensions.*;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.telephony.Call;
import javax.telephony.TerminalConnection;
import javax.telephony.callcenter.RouteAddress;
import javax.telephony.callcenter.RouteSession;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlForwarding;
import javax.telephony.media.MediaTerminalConnection;

/** A step of the form ROLE VERB ARGUMENTS, as a request of one provider. */
final class Request {
    private static final int MEDIA_PORT = 24000;

    private final Session session;
    private final Phones phones;
    private final Role who;
    private final String verb;
    private final List<String> arguments;

    Request(Session session, Phones phones, List<String> words) {
        this.session = session;
        this.phones = phones;
        who = Role.valueOf(words.get(0));
        verb = words.get(1);
        arguments = words.subList(2, words.size());
    }

    void perform() throws Exception {
        CiscoTerminal terminal = session.terminal(who);
        CiscoAddress address = session.address(who);
        switch (verb) {
            case "connect":
                newCall().connect(terminal, address, number(0));
                break;
            case "answer":
                TerminalConnection ringing = leg();
                phones.answering.add(terminal.getName());
                ringing.answer();
                break;
            case "hold":
                leg().hold();
                break;
            case "unhold":
                leg().unhold();
                break;
            case "disconnect":
                connection().disconnect();
                break;
            case "dtmf":
                ((MediaTerminalConnection) leg()).generateDtmf(arguments.get(0));
                break;
            case "accept":
                connection().accept();
                break;
            case "reject":
                connection().reject();
                break;
            case "register":
                // With a loopback address, a real phone sends its audio to no other computer.
                ((CiscoMediaTerminal) terminal).register(InetAddress.getByName("127.0.0.1"),
                        MEDIA_PORT,
                        new CiscoMediaCapability[] {CiscoMediaCapability.G711_64K_30_MILLISECONDS});
                session.awaitService(who);
                break;
            case "forward":
                ((CallControlAddress) address).setForwarding(
                        new CallControlForwarding[] {new CallControlForwarding(number(0))});
                break;
            case "cancel-forward":
                ((CallControlAddress) address).cancelForwarding();
                break;
            case "message-waiting":
                address.setMessageWaiting(address.getName(), true);
                break;
            case "park":
                session.lab.numbers.put(Role.PARK,
                        Collections.singletonList(Lab.dialable(connection().park())));
                break;
            case "unpark":
                // The number could hold somebody else's call by now.
                connection(phones.session, Role.PARK.name());
                terminal.unPark(address, number(0));
                break;
            case "pickup":
                terminal.pickup(address);
                break;
            case "group-pickup":
                terminal.groupPickup(address, number(0));
                break;
            default:
                move();
        }
    }

    /** The requests that move a call or a party. */
    private void move() throws Exception {
        switch (verb) {
            case "redirect":
                connection().redirect(number(0));
                break;
            case "redirect-or-drop":
                connection().redirect(number(0),
                        ApiNames.value(CiscoConnection.class, "REDIRECT_DROP_ON_FAILURE"));
                break;
            case "redirect-as":
                connection().redirect(number(0),
                        ApiNames.value(CiscoConnection.class, "REDIRECT_NORMAL"),
                        ApiNames.value(CiscoConnection.class, "DEFAULT_SEARCH_SPACE"), number(1));
                break;
            case "consult":
            case "consult-for-conference":
                CiscoCall consult = newCall();
                consult.setConferenceEnable(!verb.equals("consult"));
                consult.consult(leg(), number(0));
                break;
            case "transfer-to":
                CiscoCall call = (CiscoCall) connection().getCall();
                call.setTransferController(leg());
                call.transfer(number(0));
                break;
            case "transfer":
                call(arguments.get(0)).setTransferController(controller());
                call(arguments.get(0)).transfer(call(arguments.get(1)));
                break;
            case "conference":
                call(arguments.get(0)).setConferenceController(controller());
                call(arguments.get(0)).conference(
                        arguments.stream().skip(1).map(this::call).toArray(Call[]::new));
                break;
            default:
                route();
        }
    }

    private void route() throws Exception {
        switch (verb) {
            case "route":
                ((RouteAddress) session.address(who)).registerRouteCallback(session.observer);
                session.awaitService(who);
                break;
            case "select":
                routeSession().selectRoute(new String[] {number(0)});
                break;
            case "select-as":
                routeSession().selectRoute(new String[] {number(0)},
                        ApiNames.value(CiscoRouteSession.class, "DEFAULT_SEARCH_SPACE"),
                        new String[] {number(1)});
                break;
            case "end-route":
                routeSession().endRoute(RouteSession.ERROR_UNKNOWN);
                break;
            default:
                throw new KitException("flows.txt has the unknown request " + verb);
        }
    }

    private CiscoCall newCall() throws Exception {
        CiscoCall call = (CiscoCall) session.provider.createCall();
        phones.own.add(call);
        return call;
    }

    private String number(int index) {
        return session.lab.numberOf(arguments.get(index));
    }

    private CiscoCall call(String position) {
        return (CiscoCall) session.observer.calls.get(Integer.parseInt(position) - 1);
    }

    private TerminalConnection controller() throws Exception {
        return newest(() -> Session.list(session.terminal(who).getTerminalConnections()).stream()
                .filter(leg -> leg.getConnection().getCall().equals(call(arguments.get(0)))),
                leg -> leg.getConnection().getCall());
    }

    private CiscoTerminalConnection leg() throws Exception {
        return (CiscoTerminalConnection) newest(
                () -> Session.list(session.terminal(who).getTerminalConnections()).stream(),
                leg -> leg.getConnection().getCall());
    }

    /** The provider need not observe the role. */
    private CiscoConnection connection() throws Exception {
        return connection(session, session.roleOf(session.address(who)));
    }

    private CiscoConnection connection(Session viewer, String line) throws Exception {
        return (CiscoConnection) newest(() -> Session.list(viewer.provider.getCalls()).stream()
                .flatMap(call -> Session.list(call.getConnections()).stream())
                .filter(party -> session.roleOf(party.getAddress()).equals(line)),
                party -> party.getCall());
    }

    private CiscoRouteSession routeSession() throws Exception {
        RouteAddress address = (RouteAddress) session.address(who);
        return newest(() -> Session.list(address.getActiveRouteSessions()).stream()
                .map(CiscoRouteSession.class::cast), CiscoRouteSession::getCall);
    }

    /** Waits for a candidate that is in a call of the kit, and prefers the newest call. */
    private <T> T newest(Callable<Stream<T>> candidates, Function<T, Call> callOf)
            throws Exception {
        Callable<Optional<T>> find = () -> candidates.call()
                .filter(candidate -> phones.own.contains(callOf.apply(candidate)))
                .max(Comparator.comparing(callOf.andThen(session.observer.calls::indexOf)));
        session.await(Clock.TIMEOUT_MS / 4, who + " has no call", () -> find.call().isPresent());
        // A request for one call can put another on hold.
        phones.checkUnused(session);
        return find.call().get();
    }
}
