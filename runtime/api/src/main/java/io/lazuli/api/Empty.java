package io.lazuli.api;

/** A request without parameters, or the reply {@code {}}. */
public record Empty() {

    public static final Empty INSTANCE = new Empty();
}
