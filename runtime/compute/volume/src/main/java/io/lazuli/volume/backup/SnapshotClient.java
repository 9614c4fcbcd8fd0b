package io.lazuli.volume.backup;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.keeper.SnapshotEndpoint;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import io.lazuli.volume.keeper.SnapshotEndpoint.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** The client of each compute node's {@link SnapshotEndpoint}. Thread-safe. */
public final class SnapshotClient implements BackupSnapshots.Holders {

    /** A request to a node that has left the cluster ends after this time, and not at its timeout. */
    private static final Duration MEMBERSHIP_POLL = Duration.ofSeconds(1);

    /** Completes the reply with {@code away} when the holder has left the cluster. */
    public record Watch(Member holder, CompletableFuture<Reply> reply, Reply away) {}

    private final ActorSystem<?> system;
    private final ActorRef<Watch> watcher;

    /** @param spawner starts a supervised actor with a name */
    public SnapshotClient(ActorSystem<?> system, BiFunction<Behavior<Watch>, String, ActorRef<Watch>> spawner) {
        this.system = system;
        watcher = spawner.apply(Behaviors.withTimers(timers -> Behaviors.receiveMessage(watch -> {
            if (members().noneMatch(member -> member.uniqueAddress().equals(watch.holder().uniqueAddress()))) {
                watch.reply().complete(watch.away());
            } else if (!watch.reply().isDone()) {
                timers.startSingleTimer(watch, MEMBERSHIP_POLL);
            }
            return Behaviors.same();
        })), "volume-holder-watch");
    }

    @Override
    public CompletableFuture<Reply> storeChanges(String node, InstanceKey instance, Duration timeout) {
        Reply away =
                Reply.failed("its node " + node + " is away; start it, or give up its writes with 'lazuli volume failover'");
        Optional<Member> found =
                members().filter(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value().equals(node)).findAny();
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(away);
        }
        Member holder = found.get();
        // The node's version decides, and not the cloud's level, so backups are whole before an upgrade is finished.
        if (FormatRange.ofClusterRoles(holder.getRoles()).highest() < FormatLevel.ATTRIBUTES) {
            return CompletableFuture.completedFuture(Reply.failed(
                    "its node " + node + " runs an earlier version, which takes no snapshot for a backup; upgrade it"));
        }
        ActorRef<Request> endpoint =
                ActorRefResolver.get(system).resolveActorRef(holder.address() + "/user/" + SnapshotEndpoint.NAME);
        CompletableFuture<Reply> reply =
                Asking.<Request, Reply>ask(endpoint, replyTo -> new Request(instance, replyTo), timeout, system);
        watcher.tell(new Watch(holder, reply, away));
        return reply;
    }

    private Stream<Member> members() {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false);
    }
}
