package io.lazuli.api.fabric;

/**
 * A change of a deployment is durable.
 *
 * @param effect {@code created}, {@code updating}, {@code cancelling} or {@code unchanged}
 */
public record Accepted(String effect, int version) implements Deployed {}
