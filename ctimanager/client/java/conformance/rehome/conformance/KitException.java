package rehome.conformance;

/** An error that ends the command. Its message is for the user, and is never logged. */
public final class KitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    KitException(String message) {
        super(message);
    }
}
