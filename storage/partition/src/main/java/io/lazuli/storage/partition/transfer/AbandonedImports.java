package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Now and then discards the imports that nobody has finished or aborted. */
public final class AbandonedImports {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedImports.class);
    private static final Duration INTERVAL = Duration.ofHours(1);

    private AbandonedImports() {}

    /** @param isResponsible true on one node; it does no harm if it is on two */
    public static void schedule(ActorSystem<?> system, List<RangeImport> imports, BooleanSupplier isResponsible, Clock clock) {
        AtomicBoolean running = new AtomicBoolean();
        system.scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL, () -> {
            if (isResponsible.getAsBoolean() && running.compareAndSet(false, true)) {
                Thread.ofVirtual().name("abandoned-imports").start(() -> {
                    try {
                        imports.forEach(ofKind -> ofKind.abortAbandoned(clock.settledMillis()));
                    } catch (RuntimeException e) {
                        LOG.info("cannot look for abandoned imports now: {}", e.toString());
                    } finally {
                        running.set(false);
                    }
                });
            }
        }, system.executionContext());
    }
}
