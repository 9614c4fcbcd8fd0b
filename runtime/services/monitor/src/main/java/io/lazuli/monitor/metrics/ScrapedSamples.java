package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/** Values that are read for one scrape. So a series ends with the queue or replica that it describes. For one thread. */
final class ScrapedSamples implements Samples {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Override
    public void gauge(String name, String help, double value, String... labels) {
        Gauge.builder(name, () -> value).description(help).tags(labels).register(registry);
    }

    @Override
    public void counter(String name, String help, double total, String... labels) {
        // A counter refers to its object weakly, and a class is never collected.
        FunctionCounter.builder(name, ScrapedSamples.class, unused -> total).description(help).tags(labels).register(registry);
    }

    String text() {
        return registry.scrape();
    }
}
