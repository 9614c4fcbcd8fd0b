package io.lazuli.fabric.api;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.spec.role.ImageOptions;
import java.util.Optional;
import java.util.Set;

/**
 * Which roles of a deployment hold up those that depend on them. One instance is enough, and a role that wants none holds
 * nobody up.
 *
 * @param revision of the deployment
 * @param awaitingSnapshot those that run on through an update, until their volumes have the snapshot from before it
 */
public record Readiness(long revision, Set<String> notReady, Set<String> notStarted, Set<String> awaitingSnapshot) {

    /** What a role with these options waits for. */
    public Optional<String> obstacle(ImageOptions role) {
        return role.dependsOn().stream().filter(notReady::contains).findFirst().map(name -> name + "' to be Ready")
                .or(() -> role.startsAfter().stream().filter(notStarted::contains).findFirst().map(name -> name + "' to start"))
                .or(() -> role.dependencies().stream().filter(awaitingSnapshot::contains).findFirst()
                        .map(name -> name + "' to get a snapshot"))
                .map(DeploymentApi.Instance.AWAITS_ROLE::concat);
    }
}
