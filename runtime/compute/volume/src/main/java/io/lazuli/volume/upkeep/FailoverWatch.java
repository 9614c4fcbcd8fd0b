package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link FailoverPolicy} while its node leads the store, so its waits count from the return of a majority. One thread
 * at a time; it blocks.
 */
final class FailoverWatch {

    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(FailoverWatch.class);
    /** So often the records are read while no member comes or goes. */
    private static final Duration QUIET_INTERVAL = Duration.ofSeconds(15);

    private final VolumeCatalog catalog;
    private final Duration backoffWindow;
    private final Clock clock;
    private final Set<String> seen = new HashSet<>();
    private FailoverPolicy policy;
    private Set<String> lastPresent = Set.of();
    private long readNanos;

    FailoverWatch(VolumeCatalog catalog, Duration backoffWindow, Clock clock) {
        this.catalog = catalog;
        this.backoffWindow = backoffWindow;
        this.clock = clock;
        this.policy = new FailoverPolicy(backoffWindow);
    }

    /** @param present the members that this node reaches; empty while it is no member itself */
    void run(Set<String> present, boolean leads) {
        seen.addAll(present);
        if (!leads || present.isEmpty()) {
            policy = new FailoverPolicy(backoffWindow);
            lastPresent = Set.of();
            return;
        }
        if (present.equals(lastPresent) && !policy.isWaiting() && clock.nanos() - readNanos < QUIET_INTERVAL.toNanos()) {
            return;
        }
        List<Volume> volumes = catalog.all();
        lastPresent = present;
        readNanos = clock.nanos();
        for (FailoverPolicy.Step step : policy.decide(volumes,
                new FailoverPolicy.Moment(present, seen, readNanos, clock.epochMillis(), UUID.randomUUID().toString()))) {
            take(step);
        }
    }

    /** A step that fails holds up no other, and is decided anew in the next run. */
    private void take(FailoverPolicy.Step step) {
        try {
            List<Volume> after = catalog.updateUnit(step.unit(), step::applyTo);
            Volume first = step.seen().getFirst();
            if (step.failsOver() && after.stream().anyMatch(volume -> !volume.home().isHeld())) {
                LOG.warn("The volumes of {} fail over from {} to {}", step.unit(), first.home().node(),
                        first.protection().standby());
            }
        } catch (RuntimeException e) {
            lastPresent = Set.of();
            LOG.warn("A step in the failover of {} has failed: {}", step.unit(), e.toString());
        }
    }
}
