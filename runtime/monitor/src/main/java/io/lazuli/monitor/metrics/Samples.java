package io.lazuli.monitor.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/** Values that are read for one scrape. So a series ends with the queue or replica that it describes. For one thread. */
final class Samples {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /** Labels are names and values by turns. */
    void gauge(String name, String help, double value, String... labels) {
        Gauge.builder(name, () -> value).description(help).tags(labels).register(registry);
    }

    void flag(String name, String help, boolean value, String... labels) {
        gauge(name, help, value ? 1 : 0, labels);
    }

    void counter(String name, String help, double total, String... labels) {
        // A counter refers to its object weakly, and a class is never collected.
        FunctionCounter.builder(name, Samples.class, unused -> total).description(help).tags(labels).register(registry);
    }

    String text() {
        return registry.scrape();
    }
}
