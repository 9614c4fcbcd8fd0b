package io.lazuli.fabric.project;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Lets deployments read the projects, and record arrivals and uploads. Thread-safe. */
public interface ProjectRegistry {

    /** For a fabric without a cloud around it. */
    ProjectRegistry NONE = new ProjectRegistry() {
        @Override
        public CompletionStage<ProjectTable> read() {
            return CompletableFuture.completedStage(ProjectTable.INITIAL);
        }

        @Override
        public CompletionStage<?> arrived(String deployment, boolean moved) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<?> noteUpload(String principal, String digest) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Boolean> hasUploaded(String principal, String digest) {
            return CompletableFuture.completedStage(false);
        }
    };

    /** The result includes every acknowledged change. */
    CompletionStage<ProjectTable> read();

    /** Notifies the other services that a deployment has come to a project. It never fails. */
    CompletionStage<?> arrived(String deployment, boolean moved);

    CompletionStage<?> noteUpload(String principal, String digest);

    /** Whether the principal has uploaded the package recently. */
    CompletionStage<Boolean> hasUploaded(String principal, String digest);
}
