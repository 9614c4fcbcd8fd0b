package io.lazuli.fabric.volume;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Reads the volumes that are not deleted, for callers that must not block. */
public record VolumeLookup(Optional<VolumeCatalog> catalog, Executor blocking) {

    public CompletionStage<List<Volume>> all() {
        return read(VolumeCatalog::all);
    }

    public CompletionStage<List<Volume>> of(String deployment) {
        return read(records -> records.of(deployment));
    }

    private CompletionStage<List<Volume>> read(Function<VolumeCatalog, List<Volume>> reading) {
        return catalog.isEmpty() ? CompletableFuture.completedStage(List.of()) : CompletableFuture.supplyAsync(
                () -> reading.apply(catalog.get()).stream().filter(volume -> !volume.isDeleted()).toList(), blocking);
    }
}
