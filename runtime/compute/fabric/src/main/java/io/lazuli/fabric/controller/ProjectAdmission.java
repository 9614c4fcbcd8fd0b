package io.lazuli.fabric.controller;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Holding.ClaimState;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.VolumeShare;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.volume.VolumeShares;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Admission control: keeps each project within its quotas, and each host name within one project. An admitted change counts
 * until the controller receives a later revision of its deployment. Such claims are kept in memory only.
 */
final class ProjectAdmission {

    static final int MAX_CLAIMS = 1_000;

    private record Share(String deployment, Footprint footprint) {
        Stream<CustomHost> customHosts() {
            return footprint.customHosts().stream().sorted().map(host -> new CustomHost(host, deployment, footprint.project()));
        }
    }

    private record Claim(Share share, long revision, long atNanos) {}

    private final String cloudDomain;
    private final long lifetimeNanos;
    private final Map<String, Claim> claims = new HashMap<>();

    /** @param lifetime after which a claim expires if its change is never reported */
    ProjectAdmission(String cloudDomain, Duration lifetime) {
        this.cloudDomain = cloudDomain;
        this.lifetimeNanos = lifetime.toNanos();
    }

    /** Admits the change, unless it returns why not. Only what grows is checked, so a project can always shrink. */
    Optional<Refused> admit(Controller.Growth growth, Collection<DeploymentState> deployments, long nowNanos) {
        expire(nowNanos);
        if (claims.size() >= MAX_CLAIMS) {
            return Optional.of(new Refused(FabricErrorCode.UNAVAILABLE, "too many changes are under way; try again"));
        }
        List<Share> others = shares(deployments).filter(share -> !share.deployment().equals(growth.name())).toList();
        Quotas quotas = growth.quotas();
        Optional<Refused> refusal = takenHost(growth, others).or(() -> overlappingHost(growth, others))
                .or(() -> excess(growth, others, Footprint::instances, quotas.maxInstances(), "instances"))
                .or(() -> excess(growth, others, Footprint::memoryMib, quotas.maxMemoryMib(), "MiB of memory"))
                .or(() -> excessOfVolumes(growth, others));
        if (refusal.isEmpty()) {
            growth.claim().ifPresent(
                    id -> claims.put(id, new Claim(new Share(growth.name(), growth.after()), growth.revision(), nowNanos)));
        }
        return refusal;
    }

    private static Optional<Refused> takenHost(Controller.Growth growth, List<Share> others) {
        Footprint after = growth.after();
        Set<String> had = growth.before().within(after.project()).hosts();
        return others.stream().filter(other -> !other.footprint().project().equals(after.project()))
                .flatMap(other -> other.footprint().hosts().stream()
                        .filter(host -> after.hosts().contains(host) && !had.contains(host)).sorted()
                        .map(host -> new Refused(FabricErrorCode.ROUTE_TAKEN, "the host name " + host + " belongs to project '"
                                + other.footprint().project() + "', so '" + growth.name() + "' cannot have it in project '"
                                + after.project() + "'; choose another --name or --route")))
                .findFirst();
    }

    /** Grants keep wildcards apart from the hosts of others. This also holds while a grant changes, and if one is lost. */
    private static Optional<Refused> overlappingHost(Controller.Growth growth, List<Share> others) {
        String project = growth.after().project();
        List<String> added = growth.after().customHostsAddedTo(growth.before());
        return others.stream().flatMap(Share::customHosts).filter(other -> !other.project().equals(project))
                .flatMap(other -> added.stream().filter(host -> Route.overlap(host, other.host()))
                        .map(host -> new Refused(FabricErrorCode.ROUTE_TAKEN, other.host() + " belongs to project '"
                                + other.project() + "', so '" + growth.name() + "' cannot have " + host + " in project '"
                                + project + "'; choose another --route")))
                .findFirst();
    }

    List<CustomHost> customHosts(Collection<DeploymentState> deployments, long nowNanos) {
        expire(nowNanos);
        return shares(deployments).flatMap(Share::customHosts).distinct().toList();
    }

    private Stream<Share> shares(Collection<DeploymentState> deployments) {
        return Stream.concat(deployments.stream().map(state -> new Share(state.name(), Footprint.of(state, cloudDomain))),
                claims.values().stream().map(Claim::share));
    }

    private static Optional<Refused> excess(
            Controller.Growth growth, List<Share> others, ToLongFunction<Footprint> measure, long limit, String unit) {
        String project = growth.after().project();
        Map<String, Long> byDeployment = new HashMap<>();
        others.forEach(other ->
                byDeployment.merge(other.deployment(), measure.applyAsLong(other.footprint().within(project)), Math::max));
        long used = byDeployment.values().stream().mapToLong(Long::longValue).sum();
        long wanted = measure.applyAsLong(growth.after());
        if (limit == 0 || used + wanted <= limit || wanted <= measure.applyAsLong(growth.before().within(project))) {
            return Optional.empty();
        }
        return Optional.of(new Refused(FabricErrorCode.QUOTA_EXCEEDED, "project '" + project + "' may have " + limit + " " + unit
                + ": '" + growth.name() + "' would have " + wanted + ", and its other deployments have " + used
                + "; scale down, or ask an owner of the cloud for a larger quota"));
    }

    private static Optional<Refused> excessOfVolumes(Controller.Growth growth, List<Share> others) {
        String project = growth.after().project();
        long limitMib = growth.quotas().maxVolumesMib();
        List<VolumeShare> stored = growth.storedVolumes().getOrDefault(growth.name(), List.of());
        long wantedMib = VolumeShare.totalMib(growth.after().volumes(), stored);
        long hadMib = growth.before().project().equals(project) ? VolumeShare.totalMib(growth.before().volumes(), stored) : 0;
        if (limitMib == 0 || wantedMib <= hadMib) {
            return Optional.empty();
        }
        Map<String, List<VolumeShare>> wanted = new HashMap<>(Map.of(growth.name(), growth.after().volumes()));
        others.forEach(other -> wanted.computeIfAbsent(other.deployment(), any -> new ArrayList<>())
                .addAll(other.footprint().within(project).volumes()));
        long totalMib = VolumeShares.totalMib(wanted, growth.storedVolumes());
        return totalMib <= limitMib ? Optional.empty() : Optional.of(new Refused(FabricErrorCode.QUOTA_EXCEEDED, "project '"
                + project + "' may have " + limitMib + " MiB of volumes: '" + growth.name() + "' would have " + wantedMib
                + ", and its other deployments have " + (totalMib - wantedMib) + "; give less with --volume NAME,size=SIZE, "
                + "remove unused ones with 'lazuli volume delete', or ask an owner of the cloud for a larger quota"));
    }

    /** The changes that were admitted for earlier revisions have been made, or never will be. */
    void onChanged(DeploymentState state) {
        claims.values().removeIf(claim -> claim.share().deployment().equals(state.name()) && claim.revision() < state.revision());
    }

    void withdraw(String claim) {
        claims.remove(claim);
    }

    /** Lists the names that projects hold, and those that a pending change brings to a project. */
    List<Holding> holdings(Collection<DeploymentState> deployments, long nowNanos) {
        expire(nowNanos);
        List<Holding> all =
                new ArrayList<>(deployments.stream().filter(state -> state.tenure().held()).map(ProjectAdmission::holding)
                .filter(one -> one.standing() == ClaimState.DEPLOYED
                        || !one.project().equals(Resource.DEFAULT_PROJECT)).toList());
        for (Claim claim : claims.values()) {
            Share share = claim.share();
            if (all.stream().noneMatch(
                    one -> one.name().equals(share.deployment()) && one.project().equals(share.footprint().project()))) {
                all.add(new Holding(share.deployment(), share.footprint().tenancy(), ClaimState.ARRIVING, 0, 0, false));
            }
        }
        return all;
    }

    static Holding holding(DeploymentState state) {
        return new Holding(state.name(), state.tenancy(),
                state.phase() == DeploymentState.Phase.ABSENT ? ClaimState.REMOVED : ClaimState.DEPLOYED,
                Footprint.instances(state), Footprint.memoryMib(state), state.runsInNode(),
                state.rolesOfAllVersions().stream().anyMatch(RoleSpec::needsNetwork), state.publicPorts(),
                state.rolesOfAllVersions().stream().filter(role -> !role.options().hasImage())
                        .anyMatch(role -> role.volumeOutsidePackage().isPresent()),
                Footprint.volumes(state), state.rolesOfAllVersions().stream().anyMatch(role -> role.options().hasImage()));
    }

    private void expire(long nowNanos) {
        claims.values().removeIf(claim -> nowNanos - claim.atNanos() >= lifetimeNanos);
    }
}
