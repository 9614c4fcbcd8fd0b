package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all sources for a scrape, each on a thread of its own and never twice at a time. One that hangs or fails is reported as
 * down and left out: the others are needed most when a part of the node is sick.
 */
final class Scraper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Scraper.class);

    /** A reading that took longer is reused for {@link #REUSE_FACTOR} times its duration, which bounds its share of the time. */
    private static final long COSTLY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int REUSE_FACTOR = 5;
    private static final long MAX_REUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** While a source is being read, its last reading stands in up to this age. */
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Clock clock;
    private final Duration timeout;
    private final Supplier<String> meters;
    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("metrics-", 0).factory());

    private record Reading(String text, long endedNanos, long reuseNanos) {}

    /** The supplier gives the text of the meters that are kept between scrapes. */
    Scraper(Clock clock, Duration timeout, Supplier<String> meters) {
        this.clock = clock;
        this.timeout = timeout;
        this.meters = meters;
    }

    /** The reader may block. No two sources have a metric of the same name. */
    void add(String name, Consumer<Samples> reader) {
        sources.add(new Source(name, reader));
    }

    CompletionStage<String> scrape() {
        return CompletableFuture.supplyAsync(() -> {
            CompletableFuture<Void> read = CompletableFuture
                    .allOf(sources.stream().map(Source::refresh).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS);
            StringBuilder text = new StringBuilder(meters.get());
            read.join();
            ScrapedSamples health = new ScrapedSamples();
            for (Source source : sources) {
                Optional<Reading> reading = source.last.filter(last -> clock.nanos() - last.endedNanos() < MAX_AGE_NANOS);
                reading.ifPresent(last -> text.append(last.text()));
                health.flag("lazuli.metrics.source.up", "Whether this part of the node gave its figures", reading.isPresent(),
                        "source", source.name);
            }
            return text.append(health.text()).toString();
        }, threads);
    }

    @Override
    public void close() {
        threads.shutdown();
    }

    private final class Source {

        private final String name;
        private final Consumer<Samples> reader;
        private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
        private volatile Optional<Reading> last = Optional.empty();

        Source(String name, Consumer<Samples> reader) {
            this.name = name;
            this.reader = reader;
        }

        synchronized CompletableFuture<Void> refresh() {
            if (running.isDone() && last.filter(kept -> clock.nanos() - kept.endedNanos() < kept.reuseNanos()).isEmpty()) {
                running = CompletableFuture.runAsync(this::read, threads);
            }
            return running;
        }

        private void read() {
            long startNanos = clock.nanos();
            try {
                ScrapedSamples samples = new ScrapedSamples();
                reader.accept(samples);
                long tookNanos = clock.nanos() - startNanos;
                long reuseNanos = tookNanos < COSTLY_NANOS ? 0 : Math.min(REUSE_FACTOR * tookNanos, MAX_REUSE_NANOS);
                last = Optional.of(new Reading(samples.text(), clock.nanos(), reuseNanos));
            } catch (RuntimeException failure) {
                last = Optional.empty();
                LOG.warn("the metrics of '{}' cannot be read: {}", name, Failures.cause(failure).toString());
            }
        }
    }
}
