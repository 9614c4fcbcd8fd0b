package io.lazuli.role;

/**
 * A step has failed with its last attempt, or a child has ended without a result. The original exception was thrown in
 * another process, perhaps days ago. So only its class name and its message are here, and {@code lazuli workflow show} has
 * its stack trace.
 */
public final class StepFailedException extends RuntimeException {

    private final String step;
    private final String type;
    private final String reason;

    /** @param message one line for people */
    public StepFailedException(String message, String step, String type, String reason) {
        super(message);
        this.step = step;
        this.type = type;
        this.reason = reason;
    }

    /** The name of the step, or the role of the child. */
    public String step() {
        return step;
    }

    /**
     * The full name of the original's class, or a word of the cloud, such as {@code Terminated} or {@code AlreadyExists}. It is
     * {@code InstanceCrashed} for a step that has crashed its JVM three times while that ran nothing else.
     */
    public String type() {
        return type;
    }

    /** Whether the original had exactly this class. */
    public boolean is(Class<? extends Throwable> original) {
        return original.getName().equals(type);
    }

    /** The message of the original; empty if it had none. */
    public String reason() {
        return reason;
    }
}
