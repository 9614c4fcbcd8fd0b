package io.lazuli.service;

/** Takes the values of one scrape. Labels are names and values by turns. A name has dots, which become underscores. */
public interface Samples {

    void gauge(String name, String help, double value, String... labels);

    /** @param total since the node has started */
    void counter(String name, String help, double total, String... labels);

    default void flag(String name, String help, boolean value, String... labels) {
        gauge(name, help, value ? 1 : 0, labels);
    }
}
