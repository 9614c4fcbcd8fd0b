package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.List;

/** Puts together what people see of a deployment: what shall be, and how much of it is ready. */
public final class DeploymentInfos {

    /** @param instances of this deployment or of more */
    public static DeploymentInfo of(DeploymentState state, Collection<InstanceInfo> instances) {
        List<BlobFeed> feeds = BlobRoles.of(state);
        List<RoleInfo> roles = state.productionRoles().stream().map(role -> {
            long ready = instances.stream()
                    .filter(info -> info.key().deployment().equals(state.name()) && info.key().role().equals(role.name()))
                    .filter(info -> info.phase().isReadyOrDone() && !info.staged())
                    .map(InstanceInfo::key).distinct().count();
            return new RoleInfo(
                    role.name(), role.kind(), role.instances(), (int) ready, role.options().routes(), runs(role.options()),
                    AutoCounts.scaling(state, role.name()),
                    feeds.stream().filter(feed -> feed.role().equals(role.name())).findAny(),
                    Exposure.of(state.tenancy(), role.kind(), role.options()), role.ownVolumes(),
                    role.options().image().summary(),
                    role.options().databases().stream().map(DatabaseRef::database).distinct().toList());
        }).toList();
        return new DeploymentInfo(
                state.name(), state.packageDigest(), state.createdAtMillis(), state.phase() == Phase.REMOVING, roles,
                state.stopped(), state.missingSettings(), state.tenancy().project(), state.autoscaling().held(), state.traffic());
    }

    private static String runs(RoleOptions role) {
        if (role.hasImage()) {
            return "image";
        }
        if (role.web().servesSite()) {
            return "site";
        }
        return role.web().runsWar() ? "war" : role.command().isEmpty() ? "" : "program";
    }

    public static DeploymentInfo withNothingReady(DeploymentState state) {
        return of(state, List.of());
    }

    public static UpdateService.History history(DeploymentState state) {
        Versions versions = state.versions();
        return new UpdateService.History(
                versions.number(), versions.staged().map(Version::number).orElse(0),
                WebRoles.served(state).stream().filter(WebRoleInfo::staged).toList(),
                state.update().map(update -> new Rollout(state.name(), state.current(), update).progress()), versions.history(),
                state.rolesOfAllVersions().stream().anyMatch(role -> role.options().hasImage()),
                versions.unreleased().map(Version::number).orElse(0));
    }

    private DeploymentInfos() {}
}
