package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.kernel.Asking;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the nodes whether they can run the new images of a version. Their trials also inform placement. */
final class ImagePreflight {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePreflight.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ImagePreflight() {}

    /** Gives the warnings, or fails with a {@link FabricException}. A node that does not answer may be able. */
    static CompletionStage<List<String>> check(ActorSystem<?> system, List<RoleSpec> target, List<RoleSpec> running) {
        List<RoleSpec> changed = target.stream().filter(role -> role.options().hasImage()).filter(role -> running.stream()
                .noneMatch(old -> old.name().equals(role.name()) && needs(old).equals(needs(role)))).toList();
        if (changed.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        return Asking.<NodeAgentProtocol.Command, NodeReport>askAll(
                        NodeAgentProtocol.SERVICE_KEY, NodeAgentProtocol.TryNetwork::new, TIMEOUT, system)
                .exceptionally(failure -> {
                    LOG.warn("The nodes were not asked whether they can run images: {}", failure.toString());
                    return List.of();
                })
                .thenApply(answers -> answers.isEmpty() || answers.stream().anyMatch(Optional::isEmpty) ? List.of()
                        : judge(answers.stream().map(Optional::get).sorted(Comparator.comparing(NodeReport::node)).toList(),
                                changed, running));
    }

    /** It refuses only to replace a role that can run by one that cannot. Other instances wait until a node is able. */
    static List<String> judge(List<NodeReport> nodes, List<RoleSpec> changed, List<RoleSpec> running) {
        List<String> warnings = new ArrayList<>();
        for (RoleSpec role : changed) {
            List<NodeReport> able = able(nodes, role);
            if (able.isEmpty()) {
                String sentence = "no node can run the image of role '" + role.name() + "'; " + nodes.getFirst().node().value()
                        + ": " + problem(nodes.getFirst(), role);
                if (running.stream().anyMatch(old -> old.name().equals(role.name()) && !able(nodes, old).isEmpty())) {
                    throw new FabricException(FabricErrorCode.INVALID_PACKAGE, sentence + ". Nothing was changed");
                }
                warnings.add(sentence);
            } else if (able.stream().noneMatch(node -> node.images().hasSubordinateIds())) {
                warnings.add("an image that changes its user will fail; " + able.getFirst().node().value() + ": "
                        + able.getFirst().images().idsProblem());
            }
        }
        return warnings.stream().distinct().toList();
    }

    private static List<NodeReport> able(List<NodeReport> nodes, RoleSpec role) {
        return nodes.stream().filter(node -> problem(node, role).isEmpty()).toList();
    }

    private static String problem(NodeReport node, RoleSpec role) {
        return needs(role).problem(node.sandboxProblem(), node.networkProblem(), node.images());
    }

    private static NodeNeeds needs(RoleSpec role) {
        return NodeNeeds.of(Tenancy.DEFAULT, role.options());
    }
}
