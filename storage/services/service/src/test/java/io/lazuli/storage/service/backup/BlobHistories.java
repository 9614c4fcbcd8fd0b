package io.lazuli.storage.service.backup;

import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlockChoice;
import io.lazuli.storage.partition.blob.BlobSource;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.ImmutabilityPolicy;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.properties.AccessTier;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Random changes of a few blobs of one container, as clients make them. Some are refused. */
final class BlobHistories {

    private static final List<String> BLOCK_BLOBS = List.of("a", "a/\u0001 \"ä\"", "\uD83D\uDC8E");
    private static final String APPEND_BLOB = "log";
    private static final String PAGE_BLOB = "disk";
    private static final int PAGE_BYTES = 512;
    /** Pages are written around the end of the first window. */
    private static final int FIRST_PAGE = 2_040;
    private static final long FAR_MILLIS = 4_102_444_800_000L;
    private static final BlobConditions NONE = BlobConditions.NONE;

    private final BlobService blobs;
    private final String account;
    private final String container;
    private final Random random;

    BlobHistories(BlobService blobs, String account, String container, Random random) {
        this.blobs = blobs;
        this.account = account;
        this.container = container;
        this.random = random;
    }

    void make(int steps) {
        change(new BlobCommand.PutAppendBlob(APPEND_BLOB, draft(), NONE, rules()));
        change(new BlobCommand.PutPageBlob(PAGE_BLOB, draft(), 2 << 20, Long.MAX_VALUE - 1, NONE, rules()));
        for (int i = 0; i < steps; i++) {
            step();
        }
        change(new BlobCommand.SealAppendBlob(APPEND_BLOB, null, NONE));
        change(new BlobCommand.Lease(anyBlob(), BlobCommand.LeaseAction.ACQUIRE, "0f8fad5b", -1, null, NONE));
        change(new BlobCommand.SetLegalHold(new BlobTarget(anyBlob()), true, NONE));
        change(new BlobCommand.SetImmutability(
                new BlobTarget(anyBlob()), new ImmutabilityPolicy(FAR_MILLIS, random.nextBoolean()), NONE));
    }

    private void step() {
        String blob = blockBlob();
        switch (random.nextInt(16)) {
            case 0 -> change(new BlobCommand.PutBlockBlob(
                    blob, draft(), new NewContent.Inline(bytes(random.nextInt(50))), NONE, rules()));
            case 1 -> change(new BlobCommand.PutBlockBlob(blob, draft(), new NewContent.Stored(run(100)), NONE, rules()));
            case 2 -> putBlock(blob, random.nextInt(3));
            case 3 -> commitBlocks(blob);
            case 4 -> append();
            case 5, 6, 7 -> writePages();
            case 8 -> change(new BlobCommand.SetPageBlob(
                    PAGE_BLOB, (long) (FIRST_PAGE + random.nextInt(30)) * PAGE_BYTES, null, null, NONE));
            case 9, 10 -> change(new BlobCommand.Snapshot(random.nextBoolean() ? PAGE_BLOB : anyBlob(), null, NONE, rules()));
            case 11 -> attempt(blobs.delete(account, container, new BlobTarget(blob), DeleteSnapshots.INCLUDE, false, NONE,
                    rules()));
            case 12 -> attempt(blobs.undelete(account, container, blob));
            case 13 -> change(new BlobCommand.SetMetadata(anyBlob(), Map.of("n", "" + random.nextInt()), NONE, rules()));
            case 14 -> change(new BlobCommand.SetTier(
                    new BlobTarget(blob), random.nextBoolean() ? AccessTier.COOL : AccessTier.COLD, false, NONE));
            default -> attempt(blobs.beginCopy(account, container, "copy", draft(),
                    new BlobSource(account, container, new BlobTarget(blob)), "https://source/" + blob, NONE, rules()));
        }
    }

    private void putBlock(String blob, int id) {
        change(new BlobCommand.PutBlock(blob, new BlockRef(new byte[] {(byte) id}, run(1 + random.nextInt(20))), NONE));
    }

    private void commitBlocks(String blob) {
        putBlock(blob, 0);
        putBlock(blob, 1);
        List<BlockChoice> choices = IntStream.range(0, random.nextInt(30))
                .mapToObj(i -> new BlockChoice(new byte[] {(byte) random.nextInt(2)}, BlockChoice.Source.LATEST)).toList();
        attempt(blobs.commitBlocks(account, container, blob, draft(), choices, NONE, rules()));
    }

    private void append() {
        ChunkRun run = run(1 + random.nextInt(9));
        for (int i = random.nextInt(8); i >= 0; i--) {
            change(new BlobCommand.AppendBlock(APPEND_BLOB, run, null, null, NONE));
        }
    }

    private void writePages() {
        int length = (1 + random.nextInt(6)) * PAGE_BYTES;
        change(new BlobCommand.WritePages(PAGE_BLOB, (long) (FIRST_PAGE + random.nextInt(12)) * PAGE_BYTES, length,
                random.nextInt(4) == 0 ? null : run(length), null, NONE));
    }

    ChunkRun run(int lengthBytes) {
        BlobService.Upload upload = await(blobs.upload(account, container, "any", lengthBytes, false, false));
        CompletionStage<Void> room = upload.write(ByteBuffer.wrap(bytes(lengthBytes)));
        if (room != null) {
            await(room);
        }
        return ((NewContent.Stored) await(upload.end()).content()).run();
    }

    private BlobDraft draft() {
        if (random.nextBoolean()) {
            return new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
        }
        return new BlobDraft(new BlobHeaders("text/plain", "gzip", "de", "inline", "no-cache", bytes(16)),
                Map.of("Owner", "käthe", "empty", ""), Map.of("tag", "" + random.nextInt(3)), null, null, false);
    }

    private AccountRules rules() {
        return new AccountRules(random.nextInt(4) == 0, random.nextBoolean() ? 7 : 0);
    }

    private String blockBlob() {
        return BLOCK_BLOBS.get(random.nextInt(BLOCK_BLOBS.size()));
    }

    private String anyBlob() {
        return List.of(blockBlob(), APPEND_BLOB, PAGE_BLOB).get(random.nextInt(3));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private void change(BlobCommand command) {
        attempt(blobs.change(account, container, command));
    }

    private static void attempt(CompletionStage<?> change) {
        try {
            await(change);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof StorageException)) {
                throw e;
            }
        }
    }

    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            // Anew, for the stack trace of the caller.
            throw new CompletionException(e.getCause());
        }
    }
}
