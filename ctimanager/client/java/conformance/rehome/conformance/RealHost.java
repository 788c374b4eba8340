package rehome.conformance;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.telephony.JtapiPeer;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.JtapiPeerUnavailableException;

/** The jtapi.jar on the class path, real time and the terminal. */
final class RealHost implements Host {
    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    private final CompletableFuture<String> interruption = new CompletableFuture<>();

    @Override
    public JtapiPeer peer() throws JtapiPeerUnavailableException {
        return JtapiPeerFactory.getJtapiPeer(null);
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void sleep(long ms) {
        for (long end = nowMs() + ms; nowMs() < end;) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(end - nowMs()));
        }
    }

    @Override
    public String ask(String question) {
        System.out.print(question + " ");
        System.out.flush();
        return CompletableFuture.supplyAsync(() -> input.lines().findFirst().orElse(null))
                .applyToEither(interruption, answer -> answer).join();
    }

    @Override
    public String password(String user) {
        String password = System.getenv("JTAPI_PASSWORD");
        char[] typed = password != null || System.console() == null ? null
                : System.console().readPassword("Password of %s: ", user);
        return typed == null ? password : new String(typed);
    }

    @Override
    public boolean isInterrupted() {
        return interruption.isDone();
    }

    @Override
    public void protect(Runnable work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!done.isDone()) {
                interruption.complete(null);
                System.out.println("\nEnding the calls and restoring the forwards...");
                done.join();
            }
        }));
        try {
            work.run();
        } finally {
            done.complete(null);
        }
    }
}
