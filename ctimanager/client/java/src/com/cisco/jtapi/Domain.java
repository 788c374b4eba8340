package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoProvEv;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import javax.telephony.events.ProvEv;

/** The terminals and addresses of a provider, one object for each. Needs the lock. */
final class Domain {
    /** The open devices and lines by handle. */
    final Map<String, Openable> open = new HashMap<>();
    /** Whether the hint about unregistered CTI ports is no longer needed. */
    boolean hinted;

    private final ProviderImpl provider;
    /** An old database can hold names that differ only in case; they are neighbors here. */
    private final TreeMap<String, TerminalImpl> terminals =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.naturalOrder()));
    /** By number; a number has one address for each partition. */
    private final Map<String, List<AddressImpl>> addresses = new LinkedHashMap<>();
    /** Other parties of calls. Each holds its own key, so its entry lasts as long as it does. */
    private final Map<String, WeakReference<AddressImpl>> outside = new WeakHashMap<>();
    /** The cause of the change that is being reported. */
    private EventContext change;

    Domain(ProviderImpl provider) {
        this.provider = provider;
    }

    Collection<TerminalImpl> terminals() {
        return terminals.values();
    }

    /** Ignores case, but prefers an exact match. */
    TerminalImpl terminal(String name) {
        TerminalImpl exact = exactly(name);
        if (exact != null || name == null) {
            return exact;
        }
        // Upper case sorts first.
        String first = terminals.ceilingKey(name.toUpperCase(Locale.ROOT));
        return name.equalsIgnoreCase(first) ? terminals.get(first) : null;
    }

    TerminalImpl exactly(String name) {
        return name == null ? null : terminals.get(name);
    }

    List<AddressImpl> addresses() {
        return addresses.values().stream().flatMap(List::stream).collect(Collectors.toList());
    }

    /** Returns an address of the domain, or null. A null partition matches any. */
    AddressImpl address(String dn, String partition) {
        // The configuration may write a leading plus sign with a backslash.
        String plain = dn != null && dn.startsWith("\\+") ? dn.substring(1) : dn;
        for (AddressImpl address : addresses.getOrDefault(plain, Collections.emptyList())) {
            if (partition == null || partition.equalsIgnoreCase(address.getPartition())) {
                return address;
            }
        }
        return null;
    }

    /** The lines that have a number, in any partition. */
    List<Line> lines(String dn) {
        return addresses.getOrDefault(dn, Collections.emptyList()).stream()
                .flatMap(address -> address.lines.stream()).collect(Collectors.toList());
    }

    /** Returns the address of a party, whether or not it is in the domain. */
    AddressImpl anyAddress(String dn, String partition) {
        AddressImpl address = address(dn, partition);
        if (address == null) {
            WeakReference<AddressImpl> known = outside.get(AddressImpl.key(dn, partition));
            address = known == null ? null : known.get();
        }
        if (address == null) {
            address = new AddressImpl(provider, dn, partition);
            keepOutside(address);
        }
        return address;
    }

    /** Returns the open line that an event refers to, or null. */
    Line line(Message event) {
        if (event.has("line_handle")) {
            return (Line) open.get(event.text("line_handle"));
        }
        TerminalImpl terminal = terminal(event.text("device"));
        for (Line line : terminal == null ? Collections.<Line>emptyList() : terminal.lines) {
            if (line.handle != null && line.address.getName().equals(event.text("dn"))) {
                return line;
            }
        }
        return null;
    }

    /** Returns false if the event is for the call model. */
    boolean handle(Message event) {
        switch (event.event()) {
        case "ProviderDeviceConfigurationChanged":
            if (event.text("change").equals("removed")) {
                remove(event.text("device"));
            } else {
                update(event);
            }
            return true;
        case "DeviceInService":
        case "DeviceOutOfService":
        case "DeviceClosed":
        case "DeviceDataPassThroughEvent":
            pass(event, "device_handle");
            return true;
        case "LineInService":
        case "LineOutOfService":
        case "LineClosed":
        case "LineForward":
            pass(event, "line_handle");
            return true;
        case "ExistingCallCompleted":
            provider.opening.remove(line(event));
            return false;
        default:
            return false;
        }
    }

    /** Adds or changes the devices that a message describes. */
    void update(Message message) {
        for (Message device : message.messages("devices")) {
            TerminalImpl terminal = exactly(device.text("name"));
            change = causeOf(terminal == null ? null : terminal.description, device);
            if (terminal == null) {
                terminal = create(device);
                terminals.put(terminal.getName(), terminal);
                post(new CiscoTermCreatedEvImpl(provider, change, terminal));
            }
            terminal.description = device;
            terminal.device.restrict(device.flag("restricted"));
            updateLines(terminal, device.messages("lines"));
            terminal.device.retry();
        }
    }

    void shutdown() {
        new ArrayList<>(open.values()).forEach(Openable::forget);
        addresses().forEach(AddressImpl::endObservation);
        terminals().forEach(TerminalImpl::endObservation);
    }

    /** A description is null if the terminal is outside the domain. */
    private static EventContext causeOf(Message before, Message now) {
        boolean login = before == null || now == null
                ? (now == null ? before : now).flag("by_login")
                : !before.text("login_user").equals(now.text("login_user"));
        if (!login) {
            return EventContext.NORMAL;
        }
        return EventContext.withCiscoCause(now == null || now.text("login_user").isEmpty()
                ? CiscoProvEv.CAUSE_EM_LOGOUT : CiscoProvEv.CAUSE_EM_LOGIN);
    }

    private void pass(Message event, String handleField) {
        Openable subject = open.get(event.text(handleField));
        if (subject != null) {
            subject.handle(event);
        }
    }

    private TerminalImpl create(Message device) {
        switch (device.text("kind")) {
        case "port":
            return new MediaTerminalImpl(provider, device);
        case "route_point":
            return new RouteTerminalImpl(provider, device);
        default:
            return new TerminalImpl(provider, device);
        }
    }

    private void remove(String name) {
        TerminalImpl terminal = terminals.remove(name);
        if (terminal != null) {
            change = causeOf(terminal.description, null);
            terminal.lines.forEach(Line::remove);
            terminal.device.remove();
            post(new CiscoTermRemovedEvImpl(provider, change, terminal));
            // The terminal keeps its list, because observers ask for its addresses to clean up.
            terminal.lines.forEach(this::detach);
            terminal.endObservation();
        }
    }

    private void updateLines(TerminalImpl terminal, List<Message> descriptions) {
        List<Line> current = new ArrayList<>();
        for (Message description : descriptions) {
            String dn = description.text("dn");
            String partition = description.text("partition");
            boolean restricted = terminal.device.restricted || description.flag("restricted");
            Line line = terminal.line(address(dn, partition));
            if (line == null) {
                line = attach(terminal, dn, partition);
                line.restricted = restricted;
            }
            line.description = description;
            line.restrict(restricted);
            current.add(line);
        }
        for (Line line : terminal.lines) {
            if (!current.contains(line)) {
                line.remove();
                detach(line);
            }
        }
        terminal.lines.clear();
        terminal.lines.addAll(current);
    }

    private Line attach(TerminalImpl terminal, String dn, String partition) {
        AddressImpl address = address(dn, partition);
        if (address == null) {
            address = terminal instanceof RouteTerminalImpl
                    ? new RouteAddressImpl(provider, dn, partition) : anyAddress(dn, partition);
            addresses.computeIfAbsent(dn, key -> new ArrayList<>(1)).add(address);
            post(new CiscoAddrCreatedEvImpl(provider, change, address));
        } else {
            post(new CiscoAddrAddedToTerminalEvImpl(
                    provider, change, address, terminal));
        }
        Line line = new Line(terminal, address);
        address.lines.add(line);
        return line;
    }

    private void detach(Line line) {
        AddressImpl address = line.address;
        address.lines.remove(line);
        if (!address.lines.isEmpty()) {
            post(new CiscoAddrRemovedFromTerminalEvImpl(
                    provider, change, address, line.terminal));
            return;
        }
        addresses.get(address.getName()).remove(address);
        addresses.remove(address.getName(), Collections.emptyList());
        keepOutside(address);
        post(new CiscoAddrRemovedEvImpl(provider, change, address));
        address.endObservation();
    }

    private void keepOutside(AddressImpl address) {
        // put alone would keep the key of an earlier address.
        outside.remove(address.key);
        outside.put(address.key, new WeakReference<>(address));
    }

    private void post(ProvEv event) {
        provider.observers.post(event);
    }
}
