package io.lazuli.host.disk;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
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
    /** While the disk has ample room, files are measured so often, and in at most one part in so many of the time. */
    private static final Duration AMPLE_INTERVAL = Duration.ofSeconds(30);
    private static final int AMPLE_PAUSE_FACTOR = 100;
    /** They are also measured when one part in so many of the free space is gone, so that the baseline is never far off. */
    private static final int LOSS_PARTS = 10;
    /** A warning waits for so many looks at a low disk. Until a new process has been sampled, its deleted files are not seen. */
    private static final int LOOKS_BEFORE_WARNING = 6;
    /** The logs of roles get one part in so many of the disk, or of the reserve while the disk is low. */
    private static final int LOG_PARTS_OF_DISK = 10;
    private static final int LOG_PARTS_OF_RESERVE = 4;

    enum Tick { LOOK }

    private final DiskNeeds needs;
    private final NodeId node;
    private final RoleFiles files;
    private final LogTrimmer logs;
    private final DiskJudge judge;
    private long nextMeasurementNanos = Clock.system().nanos();
    private long measuredFreeBytes;
    /** In a row, up to {@link #LOOKS_BEFORE_WARNING}. */
    private int lowLooks;

    private DiskWatch(DiskNeeds needs, NodeId node, RoleFiles files, Path logs) {
        this.needs = needs;
        this.node = node;
        this.files = files;
        this.logs = new LogTrimmer(logs);
        this.judge = new DiskJudge(needs.reserveBytes());
    }

    static Behavior<Tick> create(
            DiskNeeds needs, NodeId node, RoleFiles files, Path logs, Duration interval, Consumer<FileOwner> stop) {
        return Behaviors.supervise(Behaviors.<Tick>withTimers(timers -> {
            DiskWatch watch = new DiskWatch(needs, node, files, logs);
            timers.startSingleTimer(Tick.LOOK, Duration.ZERO);
            return Behaviors.receiveMessage(tick -> {
                long beginNanos = Clock.system().nanos();
                watch.look().ifPresent(stop);
                long pauseNanos = watch.lowLooks > 0 ? PAUSE_FACTOR * (Clock.system().nanos() - beginNanos) : 0;
                timers.startSingleTimer(Tick.LOOK, Duration.ofNanos(Math.max(interval.toNanos(), pauseNanos)));
                return Behaviors.same();
            });
        })).onFailure(SupervisorStrategy.restartWithBackoff(interval, MAX_BACKOFF, 0));
    }

    private Optional<FileOwner> look() throws IOException {
        long freeBytes = needs.disk().freeBytes();
        if (judge.isLow(freeBytes) || lowLooks > 0 || freeBytes < measuredFreeBytes - measuredFreeBytes / LOSS_PARTS
                || Clock.system().nanos() - nextMeasurementNanos >= 0) {
            return judge(measure(freeBytes));
        }
        return Optional.empty();
    }

    private Optional<FileOwner> judge(DiskJudge.Look look) {
        measuredFreeBytes = look.freeBytes();
        lowLooks = judge.isLow(look.freeBytes()) ? Math.min(lowLooks + 1, LOOKS_BEFORE_WARNING) : 0;
        DiskJudge.Verdict verdict = judge.judge(look);
        if (verdict.named().isEmpty()) {
            needs.warnings().clear(CAUSE);
        } else if (lowLooks == LOOKS_BEFORE_WARNING) {
            needs.warnings().raise(CAUSE, warning(verdict.named(), look));
        }
        return verdict.toStop();
    }

    private DiskJudge.Look measure(long freeBytes) throws IOException {
        long beginNanos = Clock.system().nanos();
        if (files.sharesDisk(logs.directory())) {
            logs.trimTo(judge.isLow(freeBytes) ? needs.reserveBytes() / LOG_PARTS_OF_RESERVE
                    : needs.disk().totalBytes() / LOG_PARTS_OF_DISK);
        }
        Map<FileOwner, HeldSpace> spaces = files.spaceByOwner();
        long endNanos = Clock.system().nanos();
        nextMeasurementNanos = endNanos + Math.max(AMPLE_INTERVAL.toNanos(), AMPLE_PAUSE_FACTOR * (endNanos - beginNanos));
        // The room is read again. Otherwise a baseline could have files whose room is lost only later, and they would not count.
        return new DiskJudge.Look(needs.disk().freeBytes(), spaces);
    }

    /** Sizes are rounded down to a power of two, because each new text is logged and sent to all nodes. */
    private String warning(List<FileOwner> named, DiskJudge.Look look) {
        return "on the nearly full disk of " + node + ", " + named.stream()
                .map(owner -> owner + " has at least " + Long.highestOneBit(look.countedBytes(owner) >> 20) + " MiB in "
                        + files.placeOf(owner))
                .collect(Collectors.joining(" and ")) + "; make it keep fewer files, or it is stopped when they fill the disk";
    }
}
