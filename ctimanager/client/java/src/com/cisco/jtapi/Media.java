package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallID;
import com.cisco.jtapi.extensions.CiscoMediaCallSecurityIndicator;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaEncryptionKeyInfo;
import com.cisco.jtapi.extensions.CiscoMediaSecurityIndicator;
import com.cisco.jtapi.extensions.CiscoRTPInputProperties;
import com.cisco.jtapi.extensions.CiscoRTPOutputProperties;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.function.Function;

/** The events and properties of media streams, and received DTMF. Needs the provider's lock. */
final class Media {
    private static final int DEFAULT_PACKET_MS = 20;
    private static final EventContext NORMAL = EventContext.NORMAL;

    private final LegTracker legs;

    Media(LegTracker legs) {
        this.legs = legs;
    }

    void handle(Leg leg, Message event) {
        switch (event.event()) {
        case "DeviceCallOpenLogicalChannel":
            openChannel(leg, event.number("codec"));
            break;
        case "StartReception":
            startInput(leg, event);
            break;
        case "StartTransmission":
            startOutput(leg, event);
            break;
        case "StopReception":
            stopInput(leg);
            break;
        case "StopTransmission":
            stopOutput(leg);
            break;
        case "Dtmf":
            if (leg.digitsInRtp && !leg.detectsDigits && leg.line.terminal.device.isRegistered()) {
                leg.line.terminal.provider.warn(Pitfall.DIGITS_IN_RTP);
            }
            if (leg.terminalConnection() != null) {
                leg.terminalConnection().received(event.text("digits"));
            }
            break;
        default:
            break;
        }
    }

    /** If an application gets keys as events, they must not also be in the stream that it reads. */
    static void followObservers(Leg leg) {
        boolean wanted = leg.line.terminal.device.isRegistered() && leg.call.observers.wantDigits();
        if (wanted != leg.detectsDigits && !leg.ended && !leg.report.remote) {
            leg.detectsDigits = wanted;
            leg.call.provider.send(leg.request("CallDetectDtmf").with("on", wanted));
        }
    }

    private static void openChannel(Leg leg, int codec) {
        TerminalImpl terminal = leg.line.terminal;
        if (leg.rtpParams != null) {
            terminal.provider.send(setRtp(leg, leg.rtpParams));
        } else {
            terminal.post(new CiscoMediaOpenLogicalChannelEvImpl(
                    terminal, NORMAL, leg.rtpHandle, codec, packetSize(leg, codec)));
        }
    }

    static Request setRtp(Leg leg, CiscoRTPParams params) {
        InetAddress address = params.getRTPAddress();
        return leg.request("DeviceSetRTPForCall").with("port", params.getRTPPort())
                .with("ip", address == null ? null : address.getHostAddress());
    }

    private static void startInput(Leg leg, Message event) {
        TerminalImpl terminal = leg.line.terminal;
        int codec = event.number("codec");
        leg.security = security(event);
        leg.input = new CiscoRTPInputPropertiesImpl(
                address(event), event.number("port"), codec, packetSize(leg, codec));
        terminal.post(new CiscoRTPInputKeyEvImpl(
                terminal, NORMAL, callId(leg), leg.rtpHandle, key(event), leg.security));
        terminal.post(new CiscoRTPInputStartedEvImpl(
                terminal, NORMAL, callId(leg), leg.rtpHandle, leg.input));
    }

    private static void startOutput(Leg leg, Message event) {
        TerminalImpl terminal = leg.line.terminal;
        int codec = event.number("codec");
        leg.security = security(event);
        leg.output = new CiscoRTPOutputPropertiesImpl(
                address(event), event.number("port"), codec, packetSize(leg, codec));
        leg.digitsInRtp = event.has("event_payload");
        terminal.post(new CiscoRTPOutputKeyEvImpl(
                terminal, NORMAL, callId(leg), leg.rtpHandle, key(event), leg.security));
        terminal.post(new CiscoRTPOutputStartedEvImpl(
                terminal, NORMAL, callId(leg), leg.rtpHandle, leg.output));
    }

    private static void stopInput(Leg leg) {
        TerminalImpl terminal = leg.line.terminal;
        leg.input = null;
        terminal.post(new CiscoRTPInputStoppedEvImpl(terminal, NORMAL, callId(leg), leg.rtpHandle));
    }

    private static void stopOutput(Leg leg) {
        TerminalImpl terminal = leg.line.terminal;
        leg.output = null;
        terminal.post(
                new CiscoRTPOutputStoppedEvImpl(terminal, NORMAL, callId(leg), leg.rtpHandle));
    }

    /** Returns null if the terminal receives no stream. */
    CiscoRTPInputProperties input(TerminalImpl terminal) {
        return newest(terminal, leg -> leg.input);
    }

    /** Returns null if the terminal sends no stream. */
    CiscoRTPOutputProperties output(TerminalImpl terminal) {
        return newest(terminal, leg -> leg.output);
    }

    private <T> T newest(TerminalImpl terminal, Function<Leg, T> stream) {
        return legs.on(terminal).stream().map(stream).filter(Objects::nonNull)
                .reduce(null, (older, newer) -> newer);
    }

    /** Reports the security of each connected call on a terminal. */
    void snapshot(TerminalImpl terminal) {
        CiscoMediaCallSecurityIndicator[] calls = legs.on(terminal).stream()
                .filter(leg -> leg.connection != null && !leg.report.remote
                        && leg.report.state == Report.State.CONNECTED)
                .map(leg -> new CiscoMediaCallSecurityIndicatorImpl(
                        callId(leg), leg.rtpHandle, leg.security))
                .toArray(CiscoMediaCallSecurityIndicator[]::new);
        terminal.post(new CiscoTermSnapshotEvImpl(terminal, EventContext.SNAPSHOT, calls));
        terminal.post(new CiscoTermSnapshotCompletedEvImpl(terminal, EventContext.SNAPSHOT));
    }

    private static CiscoCallID callId(Leg leg) {
        return leg.connection.call.getCallID();
    }

    private static int security(Message event) {
        if (!event.flag("encrypted")) {
            return CiscoMediaSecurityIndicator.MEDIA_NOT_ENCRYPTED;
        }
        return event.has("key") ? CiscoMediaSecurityIndicator.MEDIA_ENCRYPTED_KEYS_AVAILABLE
                : CiscoMediaSecurityIndicator.MEDIA_ENCRYPT_USER_NOT_AUTHORIZED;
    }

    private static CiscoMediaEncryptionKeyInfo key(Message event) {
        return event.has("key")
                ? new CiscoMediaEncryptionKeyInfoImpl(event.bytes("key"), event.bytes("salt"))
                : null;
    }

    /** The cluster does not negotiate packet sizes, so the registered one applies. */
    private static int packetSize(Leg leg, int codec) {
        for (CiscoMediaCapability capability : leg.line.terminal.capabilities()) {
            if (capability.getPayloadType() == codec) {
                return capability.getMaxFramesPerPacket();
            }
        }
        return DEFAULT_PACKET_MS;
    }

    /** The bridge writes addresses as numbers, so no name is looked up. */
    static InetAddress address(Message event) {
        try {
            return InetAddress.getByName(event.has("ip") ? event.text("ip") : "0.0.0.0");
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }
}
