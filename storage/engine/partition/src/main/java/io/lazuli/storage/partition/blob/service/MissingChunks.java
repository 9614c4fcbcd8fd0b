package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.SurvivingRange;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the blobs of a recovered store whose rows name chunks that are not there. Holds the ids that one blob lacks. */
public final class MissingChunks {

    private final Predicate<ChunkId> held;
    private final ObjIntConsumer<String> lacking;
    private final Set<ChunkId> missing = new HashSet<>();
    private final BlobWalk walk = new BlobWalk(this::named, 0, 0, state -> Optional.empty());
    private String blob;

    private MissingChunks(Predicate<ChunkId> held, ObjIntConsumer<String> lacking) {
        this.held = held;
        this.lacking = lacking;
    }

    /** @param lacking is told a blob's name, and how many chunks it lacks with its snapshots, versions and uncommitted blocks */
    public static void find(RecoveredStore store, SurvivingRange range, Predicate<ChunkId> held, ObjIntConsumer<String> lacking) {
        MissingChunks search = new MissingChunks(held, lacking);
        byte[] from = RangeRows.entityKey(range.header().low());
        store.scan(range.partition(), from, RangeRows.entityEnd(range.header().high()), row -> {
            search.turnTo(BlobRows.nameOf(row.key()));
            search.walk.page(List.of(row));
        });
        search.turnTo("");
    }

    private void turnTo(String next) {
        if (!next.equals(blob) && !missing.isEmpty()) {
            lacking.accept(blob, missing.size());
            missing.clear();
        }
        blob = next;
    }

    private void named(ChunkRun run) {
        IntStream.range(0, run.chunks()).mapToObj(index -> ChunkId.of(run, index)).filter(held.negate()).forEach(missing::add);
    }
}
