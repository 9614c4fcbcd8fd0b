package io.lazuli.samples.teamsite.base;

import java.util.Map;

/** The site does not do what was asked. The message is a sentence for the person who asked. */
public final class Refusal extends RuntimeException {

    private final int status;
    private final String field;
    private final Map<String, String> newValues;

    private Refusal(int status, String message, String field, Map<String, String> newValues) {
        super(message, null, false, false);
        this.status = status;
        this.field = field;
        this.newValues = newValues;
    }

    public static Refusal of(int status, String message) {
        return new Refusal(status, message, "", Map.of());
    }

    public static Refusal invalid(String message) {
        return of(400, message);
    }

    public static Refusal forbidden(String message) {
        return of(403, message);
    }

    /** Also for what exists but is hidden from the person, so that nobody learns of it. */
    public static Refusal notFound() {
        return of(404, "This does not exist, or you may not see it.");
    }

    public static Refusal conflict(String message) {
        return of(409, message);
    }

    public static Refusal tooLarge(String message) {
        return of(413, message);
    }

    /** The browser tries again by itself. */
    public static Refusal busy(String message) {
        return of(503, message);
    }

    /** Names the field of the form that is at fault. */
    public Refusal at(String fieldName) {
        return new Refusal(status, getMessage(), fieldName, newValues);
    }

    /** The browser puts these values into the fields of their names, for the next try. */
    public Refusal setting(Map<String, String> values) {
        return new Refusal(status, getMessage(), field, Map.copyOf(values));
    }

    public int status() {
        return status;
    }

    public String field() {
        return field;
    }

    public Map<String, String> newValues() {
        return newValues;
    }
}
