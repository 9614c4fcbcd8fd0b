package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.fabric.controller.DirectoryEvent.EpochRaised;
import io.lazuli.fabric.controller.DirectoryEvent.NameForgotten;
import io.lazuli.fabric.controller.DirectoryEvent.NameRegistered;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.kernel.NodeId;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the controller knows durably: how often it has been started, which nodes are drained, and which deployments there may be.
 * A name is here before its deployment exists and after it has ended, so that no crash leaves a deployment that nobody looks after.
 *
 * @param registrations number of registrations so far
 */
public record DirectoryState(long epoch, long registrations, Map<String, Entry> entries, Set<NodeId> drainedNodes)
        implements DurableRecord {

    /** @param packageDigest what the name is, or is about to be, deployed from */
    public record Entry(String packageDigest, long registration, long registeredAtMillis) {}

    public DirectoryState {
        entries = Map.copyOf(entries);
        drainedNodes = Set.copyOf(drainedNodes);
    }

    public DirectoryState(long epoch, long registrations, Map<String, Entry> entries) {
        this(epoch, registrations, entries, Set.of());
    }

    public static DirectoryState empty() {
        return new DirectoryState(0, 0, Map.of());
    }

    /**
     * Why nobody may begin to deploy under this name now, if so.
     *
     * @param phase of the deployment that has the name, as last heard
     * @param lockMillis how long the name is kept for whoever registered it before with another package
     */
    public Optional<Refused> refusal(String name, String packageDigest, Phase phase, int maxDeployments, long lockMillis, long nowMillis) {
        Entry entry = entries.get(name);
        return switch (phase) {
            case ACTIVE -> refused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, DeploymentState.textOfExisting(name));
            case REMOVING -> refused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS,
                    DeploymentState.textOfRemoving(name));
            case ABSENT -> {
                if (entry == null && entries.size() >= maxDeployments) {
                    yield refused(FabricErrorCode.TOO_MANY_DEPLOYMENTS,
                            "there are " + maxDeployments + " deployments already, which is the limit; remove one first"
                                    + " (outside of the project 'default' with --purge)");
                }
                if (entry != null && !entry.packageDigest().equals(packageDigest) && nowMillis - entry.registeredAtMillis() < lockMillis) {
                    yield refused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, "somebody else is deploying '" + name + "' right now");
                }
                yield Optional.empty();
            }
        };
    }

    /** Returns the state with the newer names. Between two registrations, names can only be forgotten. */
    DirectoryState orNewer(DirectoryState other) {
        boolean otherIsNewer = other.registrations == registrations
                ? other.entries.size() < entries.size() : other.registrations > registrations;
        return otherIsNewer ? other : this;
    }

    private static Optional<Refused> refused(FabricErrorCode code, String message) {
        return Optional.of(new Refused(code, message));
    }

    public DirectoryState apply(DirectoryEvent event) {
        return switch (event) {
            case EpochRaised e -> new DirectoryState(e.epoch(), registrations, entries, drainedNodes);
            case NameRegistered e -> {
                Map<String, Entry> changed = new TreeMap<>(entries);
                changed.put(e.name(), new Entry(e.packageDigest(), e.registration(), e.atMillis()));
                yield new DirectoryState(epoch, e.registration(), changed, drainedNodes);
            }
            case NameForgotten e -> {
                Map<String, Entry> changed = new TreeMap<>(entries);
                changed.remove(e.name());
                yield new DirectoryState(epoch, registrations, changed, drainedNodes);
            }
            case DirectoryEvent.DrainChanged e -> {
                Set<NodeId> changed = new HashSet<>(drainedNodes);
                if (e.drained()) {
                    changed.add(e.node());
                } else {
                    changed.remove(e.node());
                }
                yield new DirectoryState(epoch, registrations, entries, changed);
            }
        };
    }
}
