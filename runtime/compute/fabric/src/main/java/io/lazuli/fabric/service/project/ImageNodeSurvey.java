package io.lazuli.fabric.service.project;

import io.lazuli.api.image.ImageNodes;
import io.lazuli.api.image.ImageNodes.ImageNode;
import io.lazuli.fabric.api.Holding;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the compute nodes what they lack for images. A trial starts a node's router, so clouds without images are spared. */
final class ImageNodeSurvey {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private ImageNodeSurvey() {}

    /** It blocks. */
    static ImageNodes of(CloudProjects projects, ActorSystem<?> system) {
        if (Blocking.await(projects.fabric().holdings()).stream().noneMatch(Holding::hasImage)) {
            return new ImageNodes(List.of());
        }
        return new ImageNodes(Blocking.await(Asking.<NodeAgentProtocol.Command, NodeReport>askAll(
                        NodeAgentProtocol.SERVICE_KEY, NodeAgentProtocol.TryNetwork::new, TIMEOUT, system)).stream()
                .flatMap(Optional::stream).map(ImageNodeSurvey::nodeOf).sorted(Comparator.comparing(ImageNode::name)).toList());
    }

    private static ImageNode nodeOf(NodeReport report) {
        String problem = report.images().problem().isEmpty() ? report.networkProblem() : report.images().problem();
        return new ImageNode(report.node().toString(), problem, report.images().idsProblem());
    }
}
