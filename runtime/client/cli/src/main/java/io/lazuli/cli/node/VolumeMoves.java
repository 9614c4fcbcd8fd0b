package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.api.volume.VolumeApi.Summary;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.job.JobClient;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the volumes off a node that is drained or removed. */
public final class VolumeMoves {

    private static final String AWAY = "waiting";

    private final AdminClient admin;
    private final String node;
    private final Console console;
    private final Set<String> seenOnNode = new HashSet<>();

    /** @param node its id, or the address of its Raft port if the id is not known */
    public VolumeMoves(AdminClient admin, String node, Console console) {
        this.admin = admin.inProject(Optional.empty());
        this.node = node;
        this.console = console;
    }

    /** Returns when no volume needs the node. It drains a node that holds one, and fails at once if one cannot move. */
    public void await(long deadlineNanos) {
        boolean drained = false;
        for (List<Summary> left = pending(); !left.isEmpty(); left = pending()) {
            left.stream().flatMap(volume -> obstacle(volume).stream()).findFirst().ifPresent(obstacle -> {
                throw new CliException("do not wipe " + node + ": " + obstacle);
            });
            if (!drained && left.stream().anyMatch(this::isOnNode)) {
                Patience.patiently(() -> admin.call(NodeApi.DRAIN, new NodeApi.OfNode(node)));
                drained = true;
            }
            String progress = describe(left.stream().filter(volume -> volume.problem() != null).findFirst()
                    .orElse(left.getFirst())) + (left.size() > 1 ? ", and " + (left.size() - 1) + " more" : "");
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(node + " is still needed for " + progress + "; the drain goes on");
            }
            console.progress("moving " + progress);
            Processes.pauseLong();
        }
    }

    /** For a command that does not wait. */
    void warnOfObstacles() {
        pending().forEach(volume -> obstacle(volume).ifPresent(obstacle -> console.note("lazuli: warning: " + obstacle)));
    }

    /** A volume that is on its way counts, because no other node has read its last snapshot yet. */
    private List<Summary> pending() {
        List<Summary> all = ofCloud();
        all.stream().filter(this::isOnNode).map(Summary::id).forEach(seenOnNode::add);
        return all.stream().filter(volume -> isOnNode(volume) || (volume.node() == null
                && (volume.state().equals("moving") || awaitsItsInstance(volume)))).toList();
    }

    /** A role that its scale rule has at zero has volumes in use, but no instance that would claim them. */
    private boolean awaitsItsInstance(Summary volume) {
        return volume.state().equals("in-use") && seenOnNode.contains(volume.id()) && instancesOf(volume).findAny().isPresent();
    }

    /** An address may stand for any node that is away. */
    private boolean isOnNode(Summary volume) {
        return node.equals(volume.node()) || (node.contains(":") && volume.state().equals(AWAY));
    }

    private static Optional<String> obstacle(Summary volume) {
        String remedy = "give up the writes since its newest snapshot with 'lazuli volume failover " + volume.fullName() + "'";
        return switch (volume.state()) {
            case AWAY -> Optional.of("the volume " + volume.fullName() + " is on " + volume.node()
                    + ", which is away; start that node, or " + remedy);
            case "lost" -> Optional.of("the volume " + volume.fullName() + " cannot move (" + volume.problem()
                    + "); bring its directory back, or " + remedy);
            default -> Optional.empty();
        };
    }

    private String describe(Summary volume) {
        return "the volume " + volume.fullName() + (volume.movingTo() == null ? "" : " to " + volume.movingTo())
                + Optional.ofNullable(volume.problem()).or(() -> whyItWaits(volume)).map(why -> " (" + why + ")").orElse("");
    }

    private Optional<String> whyItWaits(Summary volume) {
        if (volume.state().equals("moving")) {
            return new JobClient(admin, console).runOn(node, volume.deployment()).map(run -> "it may wait for the run " + run);
        }
        return instancesOf(volume).map(DeploymentApi.Instance::lastError).filter(error -> !error.isEmpty()).findFirst();
    }

    private Stream<DeploymentApi.Instance> instancesOf(Summary volume) {
        return Patience.patiently(() -> admin.call(DeploymentApi.INSTANCES, ListInstances.of(null))).instances().stream()
                .filter(instance -> instance.deployment().equals(volume.deployment()) && volume.isUsedBy(instance.role())
                        && (volume.users() != null || instance.index() == volume.index()));
    }

    /** The volumes of all projects. A cloud of an earlier version has none. */
    public List<Summary> ofCloud() {
        return Lookup.find(admin, VolumeApi.LIST, new VolumeApi.ListVolumes(null)).map(all -> all.volumes()).orElse(List.of());
    }
}
