package io.lazuli.host.agent;

import io.lazuli.host.process.RoleHost;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.SecretRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The role hosts of a node, one for each generation of a role with isolation {@code service}. Part of its {@link NodeAgent}. */
final class RoleHosts {

    /**
     * Code that may see different things never shares a process, whatever its generations say.
     *
     * @param alone present for an instance with ports, which no other in its network could bind again
     */
    record RoleKey(
            String deployment, String role, long roleGeneration, String packageDigest, Tenancy tenancy, long tenure,
            Map<String, SecretRef> secrets, Optional<CopyId> alone) {

        static RoleKey of(InstanceSpec spec) {
            return new RoleKey(spec.key().deployment(), spec.key().role(), spec.roleGeneration(), spec.packageDigest(),
                    spec.tenancy(), spec.tenure(), spec.secrets(),
                    Optional.of(spec.copy()).filter(copy -> spec.options().network().hasPorts()));
        }
        boolean hosts(InstanceSpec spec) {
            return inRoleHostOf(deployment, spec) && equals(of(spec));
        }
    }

    record Terminated(RoleKey role, ActorRef<RoleHost.Command> host) implements LocalCommand {}

    private final ActorContext<Command> agent;
    private final RoleHost.Surroundings surroundings;
    private final Map<RoleKey, ActorRef<RoleHost.Command>> hosts = new HashMap<>();
    private List<InstanceSpec> assigned = List.of();
    private List<PeerInfo> peers = List.of();

    RoleHosts(ActorContext<Command> agent, RoleHost.Surroundings surroundings) {
        this.agent = agent;
        this.surroundings = surroundings;
    }

    /** The role's own memory, or else the sum of what the roles of its deployment with instances here ask for. */
    static int heapMib(InstanceSpec spec, List<InstanceSpec> assigned) {
        // A limit that is set by hand has room only for the own heap.
        if (spec.options().ownHeap() || spec.options().sizing().resources().memoryMib() > 0) {
            return spec.memoryMib();
        }
        Map<String, Integer> byRole = new HashMap<>();
        assigned.stream()
                .filter(other -> inRoleHostOf(spec.key().deployment(), other))
                .forEach(other -> byRole.merge(other.key().role(), other.memoryMib(), Math::max));
        byRole.put(spec.key().role(), spec.memoryMib());
        return byRole.values().stream().mapToInt(Integer::intValue).sum();
    }

    ActorRef<RoleHost.Command> of(InstanceSpec spec) {
        return hosts.computeIfAbsent(RoleKey.of(spec), role -> {
            ActorRef<RoleHost.Command> host =
                    agent.spawnAnonymous(RoleHost.create(role.deployment(), role.role(), heapMib(spec, assigned), surroundings));
            agent.watchWith(host, new Terminated(role, host));
            tellPeers(role, host);
            return host;
        });
    }

    /** Sizes the hosts for what is assigned, and closes those whose role is neither assigned nor running. */
    void reconcile(List<InstanceSpec> nowAssigned, List<InstanceSpec> running) {
        assigned = nowAssigned;
        Map.copyOf(hosts).forEach((role, host) -> assigned.stream().filter(role::hosts).findFirst().ifPresentOrElse(
                spec -> host.tell(new RoleHost.Resize(heapMib(spec, assigned))),
                () -> {
                    if (running.stream().noneMatch(role::hosts)) {
                        hosts.remove(role).tell(new RoleHost.Close());
                    }
                }));
    }

    void setPeers(List<PeerInfo> now) {
        if (!now.equals(peers)) {
            peers = now;
            hosts.forEach(this::tellPeers);
        }
    }

    /** @return whether it ended without having been closed */
    boolean forget(Terminated terminated) {
        return hosts.remove(terminated.role(), terminated.host());
    }

    private void tellPeers(RoleKey role, ActorRef<RoleHost.Command> host) {
        host.tell(new RoleHost.SetPeers(
                peers.stream().filter(peer -> peer.key().deployment().equals(role.deployment())).toList()));
    }

    private static boolean inRoleHostOf(String deployment, InstanceSpec spec) {
        return spec.isolation() == Isolation.SERVICE && spec.key().deployment().equals(deployment);
    }
}
