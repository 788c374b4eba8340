package rehome.conformance;

import com.cisco.jtapi.extensions.CiscoAddressObserver;
import com.cisco.jtapi.extensions.CiscoProviderObserver;
import com.cisco.jtapi.extensions.CiscoTerminalObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.telephony.Call;
import javax.telephony.callcenter.RouteCallback;
import javax.telephony.callcenter.events.*;
import javax.telephony.callcontrol.CallControlAddressObserver;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.callcontrol.CallControlTerminalObserver;
import javax.telephony.events.*;
import javax.telephony.media.MediaCallObserver;

/** Collects events of every kind. */
final class Observer implements CiscoProviderObserver, CiscoTerminalObserver, CiscoAddressObserver,
        CallControlTerminalObserver, CallControlAddressObserver, CallControlCallObserver,
        MediaCallObserver, RouteCallback {
    final class Received {
        final long timeMs = clock.host.nowMs();
        final String name;
        final Object event;

        Received(String name, Object event) {
            this.name = name;
            this.event = event;
        }
    }

    final List<Received> received = new CopyOnWriteArrayList<>();
    /** In the order in which they were first seen. */
    final CopyOnWriteArrayList<Call> calls = new CopyOnWriteArrayList<>();
    volatile Consumer<CallEv[]> listener = events -> { };
    private final Clock clock;

    Observer(Clock clock) {
        this.clock = clock;
    }

    private void add(String name, Object event) {
        received.add(new Received(name, event));
        clock.noteEvent();
    }

    private void add(Ev[] events) {
        for (Ev event : events == null ? new Ev[0] : events) {
            if (event instanceof CallEv) {
                calls.addIfAbsent(((CallEv) event).getCall());
            }
            add(ApiNames.event(event), event);
        }
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        add(events);
        listener.accept(events);
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        add(events);
    }

    @Override
    public void terminalChangedEvent(TermEv[] events) {
        add(events);
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        add(events);
    }

    @Override
    public void routeEvent(RouteEvent event) {
        add("Route", event);
    }

    @Override
    public void reRouteEvent(ReRouteEvent event) {
        add("ReRoute", event);
    }

    @Override
    public void routeUsedEvent(RouteUsedEvent event) {
        add("RouteUsed", event);
    }

    @Override
    public void routeEndEvent(RouteEndEvent event) {
        add("RouteEnd", event);
    }

    @Override
    public void routeCallbackEndedEvent(RouteCallbackEndedEvent event) {
        add("RouteCallbackEnded", event);
    }
}
