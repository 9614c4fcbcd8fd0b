package io.lazuli.spec.agent;

import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.CatalogId;
import io.lazuli.spec.web.WebCatalog;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** What a node agent is told by the fabric controller and asked by others. Agents register under {@link #SERVICE_KEY}. */
public final class NodeAgentProtocol {

    public static final ServiceKey<Command> SERVICE_KEY = ReleasedKeys.of("io.lazuli.host.NodeAgentProtocol$Command", "node-agent");

    public sealed interface Command extends WireMessage
            permits Assign, Report, ReadLog, Suspend, TrySandbox, Purge, ReadUse, JobProtocol.Request, ProgramSearch.Request,
                    TryNetwork, ApplyNetworkPolicy, LocalCommand {}

    /**
     * The whole list of what this node shall run from now on: what is missing is started, what is not listed is stopped.
     * An assignment of an older controller epoch is ignored. {@code peers} is what roles see as their deployment's instances.
     *
     * @param catalog {@link WebCatalog#UNKNOWN} if the agent has reported that it has the catalog
     * @param catalogId an agent that lacks this catalog answers, but does not obey
     */
    public record Assign(
            long controllerEpoch, List<InstanceSpec> instances, List<PeerInfo> peers, ActorRef<NodeReport> replyTo,
            WebCatalog catalog, CatalogId catalogId) implements Command {
        public Assign {
            instances = List.copyOf(instances);
            peers = List.copyOf(peers);
            // A controller of an earlier version sends none.
            catalog = catalog == null ? WebCatalog.UNKNOWN : catalog;
            catalogId = catalogId == null ? catalog.id() : catalogId;
        }

        public Assign(
                long controllerEpoch, List<InstanceSpec> instances, List<PeerInfo> peers, ActorRef<NodeReport> replyTo,
                WebCatalog catalog) {
            this(controllerEpoch, instances, peers, replyTo, catalog, catalog.id());
        }

        public Assign(long controllerEpoch, List<InstanceSpec> instances, List<PeerInfo> peers, ActorRef<NodeReport> replyTo) {
            this(controllerEpoch, instances, peers, replyTo, WebCatalog.UNKNOWN);
        }

        /** Whether an agent that has the {@code known} catalog needs no other message to obey this one. */
        public boolean isCompleteWith(CatalogId known) {
            return catalogId.equals(catalog.id()) || !catalogId.isNewerThan(known);
        }
    }

    public record PeerInfo(InstanceKey key, String node, InstanceState state) implements WireMessage {}

    /** Asks for a report now, and another whenever an instance's state changes, until the subscriber ends. */
    public record Report(ActorRef<NodeReport> subscriber) implements Command {}

    /** Reads an instance's log from {@code offset} (negative: that many bytes before its end), at most {@code maxBytes} (1 to 1 MiB). */
    public record ReadLog(InstanceKey key, long offset, int maxBytes, ActorRef<LogPage> replyTo, long tenure)
            implements Command {

        /** For a deployment whose {@link InstanceSpec#tenure} is 0. The logs of another tenure are never read. */
        public ReadLog(InstanceKey key, long offset, int maxBytes, ActorRef<LogPage> replyTo) {
            this(key, offset, maxBytes, replyTo, 0);
        }
    }

    /** Makes the node start a sandbox, and is answered with a report that has the result. From format level 11 on. */
    public record TrySandbox(ActorRef<NodeReport> replyTo) implements Command {}

    /** Makes the node set up a sandbox's network, and is answered with a report of the result. From format level 24 on. */
    public record TryNetwork(ActorRef<NodeReport> replyTo) implements Command {}

    /**
     * Is answered when the stored rules of all networks hold for the node's running code, or with a
     * {@link NodeReport#networkProblem} if they do not. From format level 24 on.
     */
    public record ApplyNetworkPolicy(ActorRef<NodeReport> replyTo) implements Command {}

    /** Deletes the logs and files that a name has from before this tenure. Answered on success. From format level 11 on. */
    public record Purge(String deployment, long tenure, ActorRef<Done> replyTo) implements Command {}

    /** Answered at once, from a sample that is about a second old. To other nodes from format level 13 on. */
    public record ReadUse(ActorRef<NodeUse> replyTo) implements Command {}

    /** @param nextOffset where the next page starts; @param text whole UTF-8 lines where possible */
    public record LogPage(InstanceKey key, long nextOffset, String text) implements WireMessage {}

    /**
     * The whole cloud is about to stop: the node stops its instances and starts none. Answered when none is left. Should the
     * node still run after the duration, it runs what it is assigned again.
     */
    public record Suspend(Duration duration, ActorRef<Done> replyTo) implements Command {}

    /** The agent's own messages, which never leave its node. */
    public non-sealed interface LocalCommand extends Command {}

    private NodeAgentProtocol() {}
}
