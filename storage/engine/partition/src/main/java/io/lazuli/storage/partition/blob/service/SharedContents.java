package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobSource;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.CopiedContent;
import io.lazuli.storage.partition.blob.NewContent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Finds the content that a copy can take over from its source without moving chunks. Only runs that may still be named for
 * the first time are shared. An older run could travel, by copies and deletions, to rows that the garbage collector has
 * read already, and would be dropped. Any thread.
 */
final class SharedContents {

    /** A run that is chosen here must still be young enough when the command is sent, also after a long pause. */
    private static final long MARGIN_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** The state of a source, and its content; that is null if the bytes have to be copied. */
    record Source(BlobState state, CopiedContent content) {}

    private final BlobStates states;
    private final BiFunction<String, String, ContainerRanges> ranges;
    private final long maxRunAgeMillis;
    private final Clock clock;

    SharedContents(BlobStates states, BiFunction<String, String, ContainerRanges> ranges, long maxUnnamedMillis, Clock clock) {
        this.states = states;
        this.ranges = ranges;
        this.maxRunAgeMillis = maxUnnamedMillis - MARGIN_MILLIS;
        this.clock = clock;
    }

    /** Fails with COPY_SOURCE_NOT_FOUND. */
    CompletionStage<Source> read(BlobSource source) {
        ContainerRanges container = ranges.apply(source.account(), source.container());
        return states.open(container, source.account() + "/" + source.container(), source.target()).thenCompose(opened -> {
            BlobStates.Found found = opened.orElseThrow(() -> new StorageException(StorageErrorCode.COPY_SOURCE_NOT_FOUND));
            return content(container, source.target(), found).thenApply(content -> new Source(found.state(), content));
        });
    }

    private CompletionStage<CopiedContent> content(ContainerRanges container, BlobTarget target, BlobStates.Found found) {
        if (found.bytes() != null) {
            return CompletableFuture.completedStage(new CopiedContent(new NewContent.Inline(found.copyOfBytes()), List.of()));
        }
        if (!(found.state().content() instanceof BlobContent.Blocks blocks)) {
            return CompletableFuture.completedStage(null);
        }
        if (blocks.segments().isEmpty()) {
            return CompletableFuture.completedStage(ifYoung(blocks.blocks()));
        }
        return states.blocks(container, target, true, false).thenApply(read ->
                read.state() != null && read.state().etag().equals(found.state().etag()) ? ifYoung(read.committed()) : null);
    }

    private CopiedContent ifYoung(List<BlockRef> blocks) {
        long oldestMillis = clock.epochMillis() - maxRunAgeMillis;
        boolean young = blocks.stream().allMatch(block -> block.run().createdMillis() >= oldestMillis);
        return young ? new CopiedContent(null, List.copyOf(blocks)) : null;
    }
}
