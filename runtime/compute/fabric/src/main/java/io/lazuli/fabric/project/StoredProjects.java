package io.lazuli.fabric.project;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.projects.ProjectData;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The documents of projects, and the services that keep something for them. Stages fail with {@link FabricException}.
 *
 * @param services is asked at each call, because most of them start later
 */
public record StoredProjects(Documents documents, FormatLevel level, Clock clock, Supplier<List<ProjectData>> services)
        implements ProjectRegistry {

    /** The name of the document that notes who has sent which package. */
    public static final String UPLOADS = "package-uploads";
    public static final String NODES_LACK_NETWORKS =
            "not every node of the cloud is known to support the networks of projects; upgrade and start all nodes first";

    private static final Logger LOG = LoggerFactory.getLogger(StoredProjects.class);

    @Override
    public CompletionStage<ProjectTable> read() {
        return explained(documents.read(ProjectTable.DOCUMENT).thenApply(ProjectTable::of));
    }

    /** The projects as a backup has frozen them. It blocks. */
    public static ProjectTable frozen(FrozenRows rows) {
        return ProjectTable.of(Blocking.await(new StoredDocuments(rows.store(), Runnable::run).read(ProjectTable.DOCUMENT)));
    }

    /** @param change free of side effects */
    public CompletionStage<ProjectTable> change(UnaryOperator<ProjectTable> change) {
        return update(ProjectTable.DOCUMENT, text -> {
            ProjectTable before = ProjectTable.of(text);
            ProjectTable changed = change.apply(before);
            changed.requireRoomAfter(before);
            if (changed.hasNetworkSettings() && !level.hasReached(FormatLevel.NETWORKS)) {
                throw new FabricException(FabricErrorCode.UNAVAILABLE, NODES_LACK_NETWORKS);
            }
            return changed.text();
        }).thenApply(text -> ProjectTable.of(Optional.of(text)));
    }

    /** Ends the sharing of a deployment's ports, so that the next deployment of its name inherits none. */
    public CompletionStage<?> endSharing(String deployment) {
        UnaryOperator<ProjectTable> end = table -> table.withoutShared(port -> port.deployment().equals(deployment));
        return !level.hasReached(FormatLevel.NETWORKS) ? CompletableFuture.completedStage(null) : read()
                .thenCompose(table -> end.apply(table).equals(table) ? CompletableFuture.completedStage(table) : change(end));
    }

    /** @throws FabricException while not all nodes know projects */
    public void requireLevel() {
        if (!level.hasReached(FormatLevel.TEAMS)) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE,
                    "not every node of the cloud is known to support projects; upgrade and start all nodes first");
        }
    }

    /** Has each service delete what it keeps for the resource. */
    public CompletionStage<?> forget(Resource resource) {
        return explained(tell(service -> service.forget(resource)));
    }

    @Override
    public CompletionStage<?> arrived(String deployment, boolean moved) {
        return tell(service -> service.arrived(Resource.deployment(deployment), moved)).exceptionally(failure -> {
            LOG.warn("not all services know the project of '{}' yet: {}", deployment, FabricAsking.rootMessage(failure));
            return null;
        });
    }

    @Override
    public CompletionStage<?> noteUpload(String principal, String digest) {
        Uploads.Note note = new Uploads.Note(principal, digest, clock.epochMillis());
        return update(UPLOADS, text -> Uploads.of(text).with(note).text());
    }

    @Override
    public CompletionStage<Boolean> hasUploaded(String principal, String digest) {
        return explained(documents.read(UPLOADS)
                .thenApply(text -> Uploads.of(text).has(principal, digest, clock.epochMillis())));
    }

    private CompletionStage<String> update(String document, Function<Optional<String>, String> change) {
        return explained(CompletableFuture.completedStage(document).thenCompose(name -> {
            requireLevel();
            return documents.update(name, change);
        }));
    }

    private CompletionStage<Void> tell(Function<ProjectData, CompletionStage<?>> call) {
        return CompletableFuture.allOf(services.get().stream()
                .map(service -> CompletableFuture.completedFuture(service).thenCompose(call::apply))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static <T> CompletionStage<T> explained(CompletionStage<T> call) {
        return call.exceptionally(failure -> {
            throw Failures.cause(failure) instanceof FabricException known ? known : new FabricException(
                    FabricErrorCode.UNAVAILABLE, "the store did not answer: " + FabricAsking.rootMessage(failure), failure);
        });
    }
}
