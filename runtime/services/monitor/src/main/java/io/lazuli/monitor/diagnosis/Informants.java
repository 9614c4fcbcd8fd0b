package io.lazuli.monitor.diagnosis;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.MemberFacts;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** Takes a question of the management API to the {@link Informant} of a node. Its own one answers without a cluster. */
public record Informants(ActorSystem<?> system, String ownNode, ActorRef<Informant.Command> own) implements DiagnosisOperations {

    private static final Duration FIND_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    @Override
    public Map<String, Integer> formatLevels() {
        Map<String, Integer> levels = new TreeMap<>();
        for (Member member : Cluster.get(system).state().getMembers()) {
            levels.put(MemberFacts.ofClusterRoles(member.getRoles()).node().value(),
                    FormatRange.ofClusterRoles(member.getRoles()).highest());
        }
        return levels;
    }

    @Override
    public CompletionStage<String> ask(String node, String topic, String id, long offset) {
        return find(node)
                .thenCompose(informant -> Asking.<Informant.Command, Informant.Reply>ask(
                        informant, replyTo -> new Informant.Question(topic, id, offset, replyTo), ANSWER_TIMEOUT, system))
                .handle((reply, failure) -> {
                    if (failure != null) {
                        throw Failures.cause(failure) instanceof TimeoutException
                                ? new ApiException(503, "Unavailable", node + " did not answer in time")
                                : Failures.unchecked(Failures.cause(failure));
                    }
                    if (reply.status() != 200) {
                        String code = reply.status() == 404 ? "NotFound" : "Unavailable";
                        throw new ApiException(reply.status(), code, reply.text());
                    }
                    return reply.text();
                });
    }

    private CompletionStage<ActorRef<Informant.Command>> find(String node) {
        if (node.equals(ownNode)) {
            return CompletableFuture.completedStage(own);
        }
        ServiceKey<Informant.Command> key = Informant.keyOf(node);
        CompletionStage<Receptionist.Listing> found =
                Asking.ask(system.receptionist(), replyTo -> Receptionist.find(key, replyTo), FIND_TIMEOUT, system);
        return found.thenApply(listing -> listing.getServiceInstances(key).stream().findFirst().orElseThrow(
                () -> new ApiException(404, "NodeNotFound", node + " is too old, or out of reach of " + ownNode)));
    }
}
