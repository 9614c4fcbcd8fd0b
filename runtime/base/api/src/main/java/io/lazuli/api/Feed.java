package io.lazuli.api;

/**
 * One name of the server-sent events of {@code /live}. Each event replaces the one before. A grant of any scope
 * opens the stream. Only an event that is {@link Filtered} reaches a caller who does not read the cloud.
 *
 * @param repeats whether the latest event is sent again while a sample is late, which tells readers that the node lives
 */
public record Feed<T extends Record>(String name, Class<T> event, boolean repeats) {}
