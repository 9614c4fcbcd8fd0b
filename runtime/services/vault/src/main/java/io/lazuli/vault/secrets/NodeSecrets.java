package io.lazuli.vault.secrets;

import io.lazuli.api.Resource;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The secrets of projects. */
public final class NodeSecrets implements Service {

    private static final Duration ROLLOUT_INTERVAL = Duration.ofSeconds(3);

    @Override
    public Descriptor describe() {
        return Descriptor.named("secrets").storing(SecretRows.KIND).backingUp(ItemKind.SECRET);
    }

    @Override
    public void start(ServiceContext node) {
        // The server limits the requests, and so these threads.
        Executor waiting = Thread::startVirtualThread;
        SecretRows rows = new SecretRows(node.rows(), node.require(Keyring.class), node.blocking());
        SecretWriter writer = new SecretWriter(rows);
        SecretUsers users = new SecretUsers(() -> node.require(FabricService.class));
        Predicate<String> projectExists = name -> name.equals(Resource.DEFAULT_PROJECT)
                || Blocking.await(node.require(Projects.class).list()).stream().anyMatch(project -> project.name().equals(name));

        node.provide(SecretValues.class, rows);
        node.provide(ProjectData.class, resource -> resource.kind() == Resource.Kind.PROJECT
                ? CompletableFuture.runAsync(() -> writer.forget(resource.name()), waiting)
                : CompletableFuture.completedStage(null));
        node.backup(ItemKind.SECRET, new SecretTransfer(writer, projectExists, node.clock()));
        node.routes(new SecretRoutes(new ProjectSecrets(writer, users, projectExists, node.clock()), waiting)::addTo);
        SecretRollout rollout = new SecretRollout(writer, project -> users.follow(users.deployments(project)));
        node.repeat(new Periodic.OnLeader("follow-secrets", ROLLOUT_INTERVAL, FormatLevel.TEAMS, rollout, rollout::resign));
        node.metrics("secrets", rollout::sample);
    }
}
