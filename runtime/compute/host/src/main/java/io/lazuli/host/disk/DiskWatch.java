package io.lazuli.host.disk;

import io.lazuli.host.InstanceKey;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Looks at the disk again and again, warns of the roles that {@link DiskJudge} names, and tells which to stop. It blocks. */
final class DiskWatch {

    private static final String CAUSE = "role-files";
    /** The pause after a look is so many times as long as the look, at least. */
    private static final int PAUSE_FACTOR = 4;
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    enum Tick { LOOK }

    private final DiskNeeds needs;
    private final NodeId node;
    private final Path host;
    private final Supplier<Map<InstanceKey, Long>> volumeBytes;
    private final DiskJudge judge;

    private DiskWatch(DiskNeeds needs, NodeId node, Path host, Supplier<Map<InstanceKey, Long>> volumeBytes) {
        this.needs = needs;
        this.node = node;
        this.host = host;
        this.volumeBytes = volumeBytes;
        this.judge = new DiskJudge(needs.reserveBytes());
    }

    static Behavior<Tick> create(DiskNeeds needs, NodeId node, Path host, Supplier<Map<InstanceKey, Long>> volumeBytes,
            Duration interval, Consumer<FileOwner> stop) {
        return Behaviors.supervise(Behaviors.<Tick>withTimers(timers -> {
            DiskWatch watch = new DiskWatch(needs, node, host, volumeBytes);
            timers.startSingleTimer(Tick.LOOK, Duration.ZERO);
            return Behaviors.receiveMessage(tick -> {
                long beginNanos = Clock.system().nanos();
                watch.look().ifPresent(stop);
                long pauseNanos = Math.max(interval.toNanos(), PAUSE_FACTOR * (Clock.system().nanos() - beginNanos));
                timers.startSingleTimer(Tick.LOOK, Duration.ofNanos(pauseNanos));
                return Behaviors.same();
            });
        })).onFailure(SupervisorStrategy.restartWithBackoff(interval, MAX_BACKOFF, 0));
    }

    private Optional<FileOwner> look() throws IOException {
        DiskJudge.Look look = measure();
        DiskJudge.Verdict verdict = judge.judge(look);
        if (verdict.named().isEmpty()) {
            needs.warnings().clear(CAUSE);
        } else {
            needs.warnings().raise(CAUSE, warning(verdict.named(), look));
        }
        return verdict.toStop();
    }

    private DiskJudge.Look measure() throws IOException {
        long freeBytes = needs.disk().freeBytes();
        if (!judge.isLow(freeBytes)) {
            return new DiskJudge.Look(freeBytes, Map.of());
        }
        Map<FileOwner, Long> bytes = WorkFiles.bytesByOwner(host);
        volumeBytes.get().forEach((key, used) -> bytes.merge(FileOwner.of(key), used, Long::sum));
        // The room is read again. Otherwise a baseline could have files whose room is lost only later, and they would not count.
        return new DiskJudge.Look(needs.disk().freeBytes(), bytes);
    }

    /** Sizes are rounded down to a power of two, because each new text is logged and sent to all nodes. */
    private String warning(List<FileOwner> named, DiskJudge.Look look) {
        return "on the nearly full disk of " + node + ", " + named.stream()
                .map(owner -> owner + " has at least " + Long.highestOneBit(look.bytes().get(owner) >> 20) + " MiB in "
                        + owner.place(volumeBytes.get().keySet()))
                .collect(Collectors.joining(" and ")) + "; make it keep fewer files, or it is stopped when they fill the disk";
    }
}
