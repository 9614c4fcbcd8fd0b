package io.lazuli.spec.agent;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.agent.NodeAgentProtocol.LogPage;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** What a node agent is told and asked about runs of jobs. Every message can be repeated. */
public final class JobProtocol {

    /** The agent passes these on to its runner. */
    public sealed interface Request extends NodeAgentProtocol.Command {}

    /**
     * All runs of a deployment that the node has been given and whose results are not stored. Others are stopped and forgotten.
     * Answered at once, and again when a run ends.
     *
     * @param revision never falls for a deployment's name; a message with an older one is ignored
     */
    public record Sync(String deployment, long revision, List<Order> orders, ActorRef<RunReport> replyTo) implements Request {}

    /** As {@link NodeAgentProtocol.ReadLog}, for the run whose spec has this key and generation. */
    public record ReadRunLog(InstanceKey key, long generation, long offset, int maxBytes, ActorRef<LogPage> replyTo)
            implements Request {}

    /**
     * One recorded start.
     *
     * @param startId unique for the deployment's name
     * @param runnerId of the only runner that may carry it out
     * @param spec its index is the run's number; its generation tells deployments of the same name apart
     * @param interactive whether its program waits for a caller, who gets its input and output
     * @param besideInstance the kind of the run's role, if the run uses volumes on which an instance runs or may start
     */
    public record Order(
            long startId, String runnerId, InstanceSpec spec, List<String> arguments, boolean stop, boolean interactive,
            Optional<RoleKind> besideInstance) {

        public Order {
            // A node of an earlier version sends none.
            besideInstance = Objects.requireNonNullElse(besideInstance, Optional.empty());
        }

        public Order(
                long startId, String runnerId, InstanceSpec spec, List<String> arguments, boolean stop, boolean interactive) {
            this(startId, runnerId, spec, arguments, stop, interactive, Optional.empty());
        }

        public Order(long startId, String runnerId, InstanceSpec spec, List<String> arguments, boolean stop) {
            this(startId, runnerId, spec, arguments, stop, false);
        }
    }

    /**
     * What has become of a deployment's runs on a node.
     *
     * @param runnerId changes whenever the node forgets what it has started
     * @param accepting whether it would take another run
     */
    public record RunReport(NodeId node, String runnerId, boolean accepting, List<RunStatus> runs) implements WireMessage {}

    /** The state of one start. */
    public record RunStatus(long startId, RunResult result, LogTail log) {}

    private JobProtocol() {}
}
