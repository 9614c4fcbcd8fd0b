package io.lazuli.volume.backup;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots with which a backup begins. It asks the holders of all volumes at once, and writes nothing to the store.
 *
 * @param timeout for all volumes and attempts together
 * @param retries the delays between the attempts
 */
public record BackupSnapshots(VolumeCatalog catalog, Holders holders, Duration timeout, Backoff retries, Clock clock) {

    /** They outlast the change of a leader, while a dead node delays a backup only by seconds. */
    public static final Backoff RETRIES = Backoff.exponential(2_000, 4_000);
    static final int MAX_ATTEMPTS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(BackupSnapshots.class);

    /** The nodes that hold volumes. */
    public interface Holders {

        /** Does not block. The result fails if the node has not answered within the timeout. */
        CompletableFuture<Reply> storeChanges(String node, InstanceKey instance, Duration timeout);
    }

    private record Target(String node, InstanceKey instance) {

        static Target of(Volume volume) {
            return new Target(volume.home().node(), volume.unit());
        }
    }

    /**
     * A volume whose holder has not confirmed a snapshot.
     *
     * @param mayHaveMoved whether a sound holder has only said that it does not hold the volume any more
     */
    private record Unconfirmed(String token, String cause, boolean mayHaveMoved) {}

    /**
     * Blocks until the writes from before this call are in committed snapshots, or the attempts or the timeout have run out.
     * A volume that no node holds at the beginning has all of them in its snapshot.
     *
     * @return why a volume may have unstored writes, by its id
     */
    Map<String, String> take() {
        long deadlineNanos = clock.nanos() + timeout.toNanos();
        Map<String, Unconfirmed> pending = new HashMap<>();
        try {
            List<Volume> held = catalog.all().stream().filter(one -> !one.isDeleted() && one.home().isHeld()).toList();
            attempt(held, pending, deadlineNanos);
            for (int failures = 1; !pending.isEmpty() && failures < MAX_ATTEMPTS
                    && retries.delay(failures).compareTo(remaining(deadlineNanos)) < 0; failures++) {
                Thread.sleep(retries.delay(failures));
                attempt(stillHeld(pending), pending, deadlineNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
        return pending.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().cause()));
    }

    /** A move has stored all writes, so its volume is no longer pending. A failover has not, so its volume keeps its cause. */
    private List<Volume> stillHeld(Map<String, Unconfirmed> pending) {
        List<Volume> held = new ArrayList<>();
        for (Volume volume : catalog.all()) {
            Unconfirmed last = pending.get(volume.id());
            if (last != null && last.token().equals(volume.home().token())) {
                held.add(volume);
            } else if (last != null && last.mayHaveMoved()) {
                pending.remove(volume.id());
            }
        }
        return held;
    }

    private void attempt(List<Volume> volumes, Map<String, Unconfirmed> pending, long deadlineNanos) throws InterruptedException {
        Map<Target, CompletableFuture<Reply>> replies = new HashMap<>();
        volumes.forEach(volume -> replies.computeIfAbsent(
                Target.of(volume), target -> holders.storeChanges(target.node(), target.instance(), timeout)));
        for (Volume volume : volumes) {
            // The failure of an earlier attempt says more than the timeout of this one.
            Reply reply = await(replies.get(Target.of(volume)), volume, deadlineNanos).orElseGet(
                    () -> Reply.failed(pending.containsKey(volume.id()) ? pending.get(volume.id()).cause() : timedOut(volume)));
            if (reply.storedTokens().contains(volume.home().token())) {
                pending.remove(volume.id());
            } else {
                boolean sound = reply.problem().isEmpty() && volume.home().lost().isEmpty() && volume.usage().problem().isEmpty();
                pending.put(volume.id(), new Unconfirmed(volume.home().token(), causeOf(volume, reply), sound));
            }
        }
    }

    private Optional<Reply> await(CompletableFuture<Reply> reply, Volume volume, long deadlineNanos) throws InterruptedException {
        try {
            return Optional.of(reply.get(remaining(deadlineNanos).toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("{} has not confirmed a snapshot of {} for a backup: {}", volume.home().node(), volume.fullName(),
                    e.toString());
            return Optional.empty();
        }
    }

    private String timedOut(Volume volume) {
        return "its node " + volume.home().node() + " has not finished a snapshot within " + timeout.toSeconds()
                + " s, which lazuli.volumes.backup-timeout sets";
    }

    private static String causeOf(Volume volume, Reply reply) {
        if (!reply.problem().isEmpty()) {
            return reply.problem();
        }
        String lost = volume.home().lost();
        return "it has no usable directory on " + volume.home().node() + (lost.isEmpty() ? "" : ": " + lost)
                + "; 'lazuli volume failover' goes on from its newest snapshot";
    }

    private Duration remaining(long deadlineNanos) {
        return Duration.ofNanos(Math.max(0, deadlineNanos - clock.nanos()));
    }
}
