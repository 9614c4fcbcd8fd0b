package io.lazuli.storage.service.backup;

import static io.lazuli.storage.service.backup.BlobHistories.await;

import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobService.Include;
import io.lazuli.storage.partition.blob.BlobService.ListedBlock;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.properties.BlobKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** All that clients can read of a container's blobs, as lines that can be compared. */
record BlobViews(BlobService blobs, String account, String container) {

    private static final int MAX_STATES = 5_000;

    /** Snapshots, versions and deleted ones included. */
    List<BlobState> states() {
        BlobQuery all = new BlobQuery("", null, null, null, MAX_STATES, new Include(true, true, true, true));
        return await(blobs.list(account, container, all)).items().stream().map(BlobListing.Item::state).toList();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<BlobState> states = states();
        for (BlobState state : states) {
            lines.add(properties(state));
            BlobTarget target = new BlobTarget(
                    state.name(), state.snapshotTicks(), state.isCurrentVersion() ? 0 : state.versionTicks());
            if (state.exists()) {
                lines.add("bytes " + checksum(target));
            }
            if (state.deleted() == null && state.kind() != BlobKind.PAGE) {
                BlobService.BlockList blocks = await(blobs.blocks(account, container, target));
                lines.add("blocks " + texts(blocks.committed()) + ", uncommitted " + texts(blocks.uncommitted()));
            }
            if (state.exists() && state.kind() == BlobKind.PAGE) {
                lines.add("pages " + pages(target, 0));
                states.stream().filter(earlier -> isEarlierSnapshot(earlier, state))
                        .forEach(earlier -> lines.add("changed pages " + pages(target, earlier.snapshotTicks())));
            }
        }
        return lines;
    }

    private static boolean isEarlierSnapshot(BlobState earlier, BlobState state) {
        return earlier.exists() && earlier.snapshotTicks() != 0 && earlier.name().equals(state.name())
                && (state.snapshotTicks() == 0 || earlier.snapshotTicks() < state.snapshotTicks());
    }

    private static String properties(BlobState state) {
        BlobHeaders headers = state.headers();
        return Arrays.asList(state.name(), state.kind(), state.snapshotTicks(), state.versionTicks(), state.isCurrentVersion(),
                state.createdTicks(), state.modifiedTicks(), state.etag(), state.lengthBytes(), headers.withoutMd5(),
                Arrays.toString(headers.contentMd5()), state.metadata(), new TreeMap<>(state.tags()), state.lease(),
                state.sequenceNumber(), state.sealed(), state.tier(), state.tierInferred(), state.tierChangedMillis(),
                state.rehydrating(), state.copy(), state.immutability(), state.legalHold(), state.deleted()).toString();
    }

    long checksum(BlobTarget target) {
        BlobService.OpenBlob open = await(blobs.open(account, container, target)).orElseThrow();
        BlobService.Download download = open.download(0, open.state().lengthBytes());
        CRC32 checksum = new CRC32();
        for (ChunkBuffer buffer = await(download.next()); buffer != null; buffer = await(download.next())) {
            checksum.update(buffer.bytes());
            buffer.release();
        }
        return checksum.getValue();
    }

    private List<BlobService.PageRange> pages(BlobTarget target, long since) {
        return await(blobs.pages(account, container, target, 0, Long.MAX_VALUE, since)).ranges();
    }

    private static List<String> texts(List<ListedBlock> blocks) {
        return blocks.stream().map(block -> Arrays.toString(block.id()) + block.lengthBytes()).toList();
    }
}
