package io.lazuli.fabric.api;

import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectRegistry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.spec.instance.Tenancy;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The length of all queues and the quotas of the default project, as a test sets them. */
final class ScriptedDemand implements Backlogs, ProjectRegistry {
    volatile long messages;
    volatile Quotas quotas = Quotas.NONE;

    @Override
    public CompletionStage<QueueLoad> queue(Tenancy tenancy, String queue) {
        return CompletableFuture.completedStage(new QueueLoad(true, messages));
    }

    @Override
    public CompletionStage<Long> openWork(Tenancy tenancy, String deployment, String role) {
        return Backlogs.NONE.openWork(tenancy, deployment, role);
    }

    @Override
    public CompletionStage<ProjectTable> read() {
        ProjectEntry project = ProjectEntry.DEFAULT.with(false, quotas);
        return CompletableFuture.completedStage(new ProjectTable(new TreeMap<>(Map.of(project.name(), project))));
    }

    @Override
    public CompletionStage<?> arrived(String deployment, boolean moved) {
        return ProjectRegistry.NONE.arrived(deployment, moved);
    }

    @Override
    public CompletionStage<?> noteUpload(String principal, String digest) {
        return ProjectRegistry.NONE.noteUpload(principal, digest);
    }

    @Override
    public CompletionStage<Boolean> hasUploaded(String principal, String digest) {
        return ProjectRegistry.NONE.hasUploaded(principal, digest);
    }
}
