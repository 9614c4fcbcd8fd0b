package io.lazuli.api;

/**
 * One name of the server-sent events of {@code /live}. Each event replaces the one before.
 *
 * @param repeats whether the latest event is sent again while a sample is late, which tells readers that the node lives
 */
public record Feed<T extends Record>(String name, Class<T> event, boolean repeats) {}
