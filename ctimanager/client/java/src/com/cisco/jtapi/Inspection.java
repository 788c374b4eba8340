package com.cisco.jtapi;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** What the drill asks about an application that fails a row; see sim/host/inspection.h. */
final class Inspection {
    private static final int FRAMES_MAX = 12;
    private static final int ERROR_MAX = 1000;
    private static final int STACKS_MAX = 8000;

    /** For each thread that is in a callback, when that began. */
    private final Map<Thread, Long> callbacks = new ConcurrentHashMap<>();
    private volatile Failure requestError;
    private volatile Failure handlerError;

    /** It does not keep the exception, which can refer to a call that has ended. */
    private static final class Failure {
        final String text;
        final StackTraceElement[] frames;
        final boolean stale;
        final long time = System.nanoTime();

        Failure(Throwable thrown, boolean stale) {
            text = thrown.getClass().getSimpleName().replaceFirst("Impl$", "") + ": "
                    + thrown.getMessage();
            frames = thrown.getStackTrace();
            this.stale = stale;
        }
    }

    void callbackBegins() {
        callbacks.put(Thread.currentThread(), System.nanoTime());
    }

    void callbackEnds() {
        callbacks.remove(Thread.currentThread());
    }

    void callbackThrew(Throwable thrown) {
        handlerError = new Failure(thrown, false);
    }

    /** Returns the exception. A request is stale if a failover has ended its object. */
    <T extends Exception> T refused(T exception, boolean stale) {
        requestError = new Failure(exception, stale);
        return exception;
    }

    Request reply() {
        long oldest = callbacks.values().stream().min(Long::compare).orElse(System.nanoTime());
        return new Request("Inspection").with("blocked_ms", millisSince(oldest))
                .with("stacks", stacks())
                .with("request_error", describe(requestError))
                .with("handler_error", describe(handlerError));
    }

    private static int millisSince(long time) {
        return (int) Math.min(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - time),
                Integer.MAX_VALUE);
    }

    private static boolean isApplication(StackTraceElement frame) {
        return !frame.getClassName().matches("(com\\.cisco\\.jtapi|javax?|jdk|sun)\\..*");
    }

    private static String cut(String text, int length) {
        return text.substring(0, Math.min(text.length(), length)).replace('\0', ' ');
    }

    private static Map<String, Object> describe(Failure failure) {
        if (failure == null) {
            return null;
        }
        String text = failure.text;
        for (StackTraceElement frame : failure.frames) {
            if (isApplication(frame)) {
                text += ", in " + frame;
                break;
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("text", cut(text, ERROR_MAX));
        fields.put("age_ms", millisSince(failure.time));
        fields.put("stale", failure.stale);
        return fields;
    }

    /** Those of the threads that run the application's code, beginning with the callbacks. */
    private String stacks() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().entrySet().stream()
                .sorted(Comparator.comparing(each -> !callbacks.containsKey(each.getKey())))
                .forEach(each -> appendStack(text, each.getKey(), each.getValue()));
        return cut(text.toString().trim(), STACKS_MAX);
    }

    private static void appendStack(StringBuilder text, Thread thread, StackTraceElement[] frames) {
        int last = frames.length - 1;
        while (last >= 0 && !isApplication(frames[last])) {
            last--;
        }
        if (last < 0) {
            return;
        }
        text.append("Thread ").append(thread.getName()).append(" (").append(thread.getState())
                .append("), innermost call first:\n");
        for (int i = 0; i <= last && i < FRAMES_MAX; i++) {
            text.append("  ").append(frames[i]).append('\n');
        }
    }
}
