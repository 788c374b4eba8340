package rehome.conformance;

import java.util.List;
import javax.telephony.JtapiPeer;
import javax.telephony.JtapiPeerUnavailableException;
import javax.telephony.events.CallEv;

/** The jar, the clock and the user. Tests replace them with a cluster in virtual time. */
public interface Host {
    /** What a guided failure asks of the operator. */
    enum Task {
        START_CALLMANAGER("Start the Cisco CallManager service again", null),
        STOP_CALLMANAGER("Stop the Cisco CallManager service on the node where phone A is"
                + " registered", START_CALLMANAGER),
        START_CTIMANAGER("Start the Cisco CTIManager service again", null),
        STOP_CTIMANAGER("Stop the Cisco CTIManager service on ", START_CTIMANAGER),
        HANG_UP("Hang up phones A and B", null);

        public final String text;
        final Task undo;

        Task(String text, Task undo) {
            this.text = text;
            this.undo = undo;
        }
    }

    JtapiPeer peer() throws JtapiPeerUnavailableException;

    long nowMs();

    void sleep(long ms);

    /** Returns null at the end of the input, or when the run is interrupted. */
    String ask(String question);

    /** Returns null if there is no way to get one. */
    String password(String user);

    boolean isInterrupted();

    /** Runs work that must be able to clean up if the user interrupts it. */
    default void protect(Runnable work) {
        work.run();
    }

    /** Whether {@link #command} works. */
    default boolean isSimulated() {
        return false;
    }

    default void command(List<String> words) {
        throw new UnsupportedOperationException();
    }

    /** Gets the events of the flow's call observer as they arrive. */
    default void observed(CallEv[] events) {
    }
}
