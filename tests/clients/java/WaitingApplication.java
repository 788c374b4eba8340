package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import java.io.File;
import java.io.IOException;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.events.*;

/**
 * The application that RealTimeTest runs in a separate JVM. It prints its process ID and its
 * service events, lets calls to 5000 ring, and shuts down at the end of its input. Its main method
 * returns at once.
 */
final class WaitingApplication implements ProviderObserver, AddressObserver, CallObserver {
    public static void main(String[] args) throws Exception {
        System.out.println(new File("/proc/self").getCanonicalFile().getName());
        Provider provider = JtapiPeerFactory.getJtapiPeer(null).getProvider(args[0]);
        WaitingApplication observer = new WaitingApplication();
        provider.addObserver(observer);
        provider.getAddress("5000").addCallObserver(observer);
        provider.getAddress("5000").addObserver(observer);
        Thread input = new Thread(() -> shutDownAtEndOfInput(provider));
        input.setDaemon(true);
        input.start();
    }

    private static void shutDownAtEndOfInput(Provider provider) {
        try {
            System.in.read();
            provider.shutdown();
        } catch (IOException e) {
            System.out.println(e);
        }
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        print(events);
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        print(events);
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        try {
            for (CallEv event : events) {
                if (event.getID() == ConnInProgressEv.ID) {
                    ((CallControlConnection) ((ConnEv) event).getConnection()).accept();
                    System.out.println("accepted");
                }
            }
        } catch (Exception e) {
            System.out.println(e);
        }
    }

    private static void print(Ev[] events) {
        for (Ev event : events) {
            // Whether the address is still opening when it gets its observer depends on timing.
            if (!(event instanceof CiscoOutOfServiceEv) || event.getCause() != Ev.CAUSE_NORMAL) {
                System.out.println(Recorder.describe(event));
            }
        }
    }
}
