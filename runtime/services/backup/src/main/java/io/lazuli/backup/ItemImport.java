package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.work.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * Fills one item that was begun: uploads contents as their entries are read, and writes the entries in batches. For one thread.
 */
final class ItemImport implements AutoCloseable {

    /** Leaves the rest of {@link TransferLimits#MAX_CONTENT_AGE} to the call that names the content. */
    private static final Duration MAX_UPLOAD_AGE = TransferLimits.MAX_CONTENT_AGE.minusMinutes(2);
    /** An older upload is not shared with a further entry. */
    private static final Duration MAX_SHARED_AGE = MAX_UPLOAD_AGE.dividedBy(2);
    private static final Duration MAX_BATCH_AGE = Duration.ofMinutes(1);
    /** Entries whose uploads have ended do not wait for one with more bytes than this. */
    private static final long LARGE_ENTRY_BYTES = 16 << 20;
    private static final int MAX_UPLOAD_ROUNDS = 3;

    private record Uploaded(Content content, long endedNanos) {}

    /** A content on its way. Entries with one key share it. */
    private final class Upload {

        private final Content stored;
        private Future<Uploaded> result;

        Upload(Content stored) {
            this.stored = stored;
            start();
        }

        void start() {
            result = uploaders.start(() -> context.tuning().retry().get(() -> upload(stored)));
        }

        Uploaded await() {
            return uploaders.await(result);
        }

        boolean isOlderThan(Duration age) {
            return result.isDone() && context.tuning().ticker().hasPassed(age, await().endedNanos());
        }
    }

    private record Pending(Entry entry, List<Upload> uploads) {

        Entry withUploadedContents() {
            return new Entry(entry.key(), entry.value(), uploads.stream().map(upload -> upload.await().content()).toList());
        }

        boolean isLarge() {
            return uploads.stream().mapToLong(upload -> upload.stored.lengthBytes()).sum() > LARGE_ENTRY_BYTES;
        }
    }

    private final RunContext context;
    private final Catalog catalog;
    private final RestoreTarget target;
    private final String handle;
    private final String activity;
    private final Workers uploaders;
    private final Map<String, Upload> uploadsOfKey = new HashMap<>();
    private final List<Pending> batch = new ArrayList<>();
    private String key;
    private int batchBytes;
    private long batchBegunNanos;

    /** @param uploadPlaces shared by all items */
    ItemImport(RunContext context, Catalog catalog, RestoreTarget target, String handle, String activity,
            Semaphore uploadPlaces) {
        this.context = context;
        this.catalog = catalog;
        this.target = target;
        this.handle = handle;
        this.activity = activity;
        this.uploaders = new Workers(uploadPlaces);
    }

    void run(StoredItem stored) {
        for (String sha256 : stored.entries()) {
            Pieces.forEachLine(catalog, Pieces.entries(sha256), line -> add(TransferJson.entry(line.json()), line.lengthBytes()));
        }
        flush();
    }

    @Override
    public void close() {
        uploaders.close();
    }

    private void add(Entry entry, int jsonBytes) {
        count(jsonBytes);
        if (entry.key().startsWith("package/") && key != null && key.startsWith("image/")) {
            // An unused package is collected after some minutes, so it must not arrive long before its image's layers.
            flush();
        }
        if (batch.isEmpty()) {
            batchBegunNanos = context.tuning().ticker().nanos();
        }
        if (!entry.key().equals(key) || uploadsOfKey.size() > Pieces.MAX_SHARED_CONTENTS) {
            key = entry.key();
            uploadsOfKey.clear();
        }
        List<Upload> uploads = new ArrayList<>();
        for (Content content : entry.contents()) {
            Upload known = uploadsOfKey.get(content.id());
            uploads.add(known == null || known.isOlderThan(MAX_SHARED_AGE) ? new Upload(content) : known);
            uploadsOfKey.put(content.id(), uploads.getLast());
        }
        batch.add(new Pending(entry, uploads));
        batchBytes += jsonBytes;
        if (batchBytes >= TransferLimits.BATCH_BYTES || batch.size() >= TransferLimits.MAX_BATCH_ENTRIES
                || context.tuning().ticker().hasPassed(MAX_BATCH_AGE, batchBegunNanos)) {
            flush();
        }
    }

    private void flush() {
        int start = 0;
        for (int end = 1; end <= batch.size(); end++) {
            if (end == batch.size() || batch.get(end).isLarge()) {
                write(batch.subList(start, end));
                start = end;
            }
        }
        batch.clear();
        batchBytes = 0;
    }

    private void write(List<Pending> group) {
        List<Upload> uploads = group.stream().flatMap(pending -> pending.uploads().stream()).distinct().toList();
        uploads.forEach(Upload::await);
        context.tuning().retry().run(() -> {
            refresh(uploads, group.getFirst().entry().key());
            target.write(handle, group.stream().map(Pending::withUploadedContents).toList());
        });
    }

    /** Repeats the uploads that have become too old. */
    private void refresh(List<Upload> uploads, String firstKey) {
        for (int round = 1; ; round++) {
            List<Upload> stale = uploads.stream().filter(upload -> upload.isOlderThan(MAX_UPLOAD_AGE)).toList();
            if (stale.isEmpty()) {
                return;
            }
            if (round == MAX_UPLOAD_ROUNDS) {
                long bytes = uploads.stream().mapToLong(upload -> upload.stored.lengthBytes()).sum();
                throw new BackupException(Reason.FAILED, "'" + firstKey + "' has " + bytes
                        + " bytes that must reach the cloud within " + MAX_UPLOAD_AGE.toMinutes()
                        + " minutes: restore at a higher rate");
            }
            stale.forEach(Upload::start);
            stale.forEach(Upload::await);
        }
    }

    private Uploaded upload(Content stored) {
        Content uploaded = new ContentStream(catalog, stored, this::count).upload(target, handle);
        return new Uploaded(uploaded, context.tuning().ticker().nanos());
    }

    private void count(int lengthBytes) {
        context.throttle().pay(lengthBytes);
        context.reporter().advance(activity, lengthBytes);
    }
}
