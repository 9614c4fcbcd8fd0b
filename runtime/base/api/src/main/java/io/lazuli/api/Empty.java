package io.lazuli.api;

/** A request without parameters, or the reply {@code {}}. */
public record Empty() {

    public static final Empty INSTANCE = new Empty();

    /** The reply of a stage without a result. */
    public static Empty after(Void done) {
        return INSTANCE;
    }
}
