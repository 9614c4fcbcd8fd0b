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
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** The client of each compute node's {@link SnapshotEndpoint}. Thread-safe. */
public record SnapshotClient(ActorSystem<?> system) implements BackupSnapshots.Holders {

    /** A request to a node that has left the cluster ends after this time, and not at its timeout. */
    private static final Duration MEMBERSHIP_POLL = Duration.ofSeconds(1);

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
        Cancellable poll = system.scheduler().scheduleWithFixedDelay(MEMBERSHIP_POLL, MEMBERSHIP_POLL, () -> {
            if (members().noneMatch(member -> member.uniqueAddress().equals(holder.uniqueAddress()))) {
                reply.complete(away);
            }
        }, system.executionContext());
        return reply.whenComplete((answer, failure) -> poll.cancel());
    }

    private Stream<Member> members() {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false);
    }
}
