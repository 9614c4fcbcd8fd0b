package io.lazuli.backup.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A node's end of {@link RemoteCloud}. It keeps the checkpoints that were taken through it, and nothing of restores. Any thread
 * that may block.
 */
public final class TransferServer {

    /** The store keeps fewer. This only bounds what is remembered of callers that have ended. */
    private static final int MAX_CHECKPOINTS = 64;
    private static final int MAX_JSON_BYTES = TransferLimits.MAX_ENTRY_BYTES + 2 * TransferLimits.BATCH_BYTES;
    /** Their JSON takes a multiple of its length in memory. Further ones wait. */
    private static final int MAX_BATCHES_IN_MEMORY = 4;
    private static final int BUFFER_BYTES = 16 << 10;

    private record Open(Checkpoint checkpoint, long renewedNanos) {}

    private record Request(JsonNode json, InputStream rest) {}

    private final BackupSource source;
    private final RestoreTarget target;
    private final LongSupplier nanoTime;
    private final Map<String, Open> checkpoints = new ConcurrentHashMap<>();
    private final Semaphore batches = new Semaphore(MAX_BATCHES_IN_MEMORY, true);

    public TransferServer(BackupSource source, RestoreTarget target, LongSupplier nanoTime) {
        this.source = source;
        this.target = target;
        this.nanoTime = nanoTime;
    }

    /** See {@link Connection#call}. */
    public byte[] serve(Operation operation, InputStream body) throws IOException {
        Request request = read(body);
        JsonNode json = request.json();
        return switch (operation) {
            case CHECKPOINT -> open(json.path("accountsOnly").asBoolean());
            case ITEMS -> batch(() -> TransferJson.bytes(TransferJson.toJson(
                    checkpoint(json).items(kind(json), text(json, "account"), text(json, "cursor")), TransferJson::toJson)));
            case ENTRIES -> batch(() -> TransferJson.bytes(TransferJson.toJson(
                    checkpoint(json).entries(item(json), text(json, "cursor")), TransferJson::toJson)));
            case READ -> checkpoint(json)
                    .read(kind(json), TransferJson.content(json.path("content")), json.path("offset").asLong());
            case RENEW -> done(() -> renew(json));
            case CLOSE -> done(() -> close(text(json, "checkpoint")));
            case STATE -> TransferJson.bytes(json.path("check").asBoolean()
                    ? TransferJson.object().put("obstacle", target.obstacle(item(json), options(json)).orElse(null))
                    : TransferJson.object().put("state", target.state(item(json), options(json)).name()));
            case BEGIN -> TransferJson.bytes(Map.of("handle", target.begin(item(json), options(json))));
            case UPLOAD -> TransferJson.bytes(TransferJson.toJson(
                    target.upload(text(json, "handle"), json.path("lengthBytes").asLong(), request.rest())));
            case WRITE -> batch(() -> done(() ->
                    target.write(text(json, "handle"), TransferJson.list(json.path("entries"), TransferJson::entry))));
            case MISSING -> TransferJson.bytes(Map.of("missing", target.missing(text(json, "handle"))));
            case FINISH -> done(() -> target.finish(text(json, "handle"), item(json), options(json)));
            case ABORT -> done(() -> target.abort(text(json, "handle")));
            case END -> done(() -> target.end(options(json)));
        };
    }

    private static Request read(InputStream body) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
            int end = 0;
            while (end < count && buffer[end] != '\n') {
                end++;
            }
            line.write(buffer, 0, end);
            if (line.size() > MAX_JSON_BYTES) {
                throw new BackupException(Reason.FAILED, "a request has more than " + MAX_JSON_BYTES + " bytes of JSON");
            }
            if (end < count) {
                return new Request(TransferJson.parse(line.toByteArray()),
                        new SequenceInputStream(new ByteArrayInputStream(buffer, end + 1, count - end - 1), body));
            }
        }
        return new Request(TransferJson.parse(line.toByteArray()), InputStream.nullInputStream());
    }

    private byte[] open(boolean accountsOnly) {
        checkpoints.forEach((id, open) -> {
            if (nanoTime.getAsLong() - open.renewedNanos() > TransferLimits.CHECKPOINT_LEASE.toNanos()) {
                close(id);
            }
        });
        if (checkpoints.size() >= MAX_CHECKPOINTS) {
            throw new BackupException(Reason.BUSY, "this node serves " + MAX_CHECKPOINTS + " backups already");
        }
        Checkpoint checkpoint = accountsOnly ? source.checkpointOfAccounts() : source.checkpoint();
        String id = UUID.randomUUID().toString();
        checkpoints.put(id, new Open(checkpoint, nanoTime.getAsLong()));
        return TransferJson.bytes(TransferJson.toJson(checkpoint.info()).put("checkpoint", id));
    }

    private void renew(JsonNode json) {
        checkpoint(json).renew();
        checkpoints.computeIfPresent(text(json, "checkpoint"), (id, open) -> new Open(open.checkpoint(), nanoTime.getAsLong()));
    }

    private void close(String id) {
        Open open = checkpoints.remove(id);
        if (open != null) {
            open.checkpoint().close();
        }
    }

    private Checkpoint checkpoint(JsonNode json) {
        Open open = checkpoints.get(text(json, "checkpoint"));
        if (open == null) {
            throw new BackupException(Reason.GONE, "the checkpoint has ended, or its node was started again");
        }
        return open.checkpoint();
    }

    private byte[] batch(Supplier<byte[]> work) {
        batches.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            batches.release();
        }
    }

    private static byte[] done(Runnable work) {
        work.run();
        return TransferJson.bytes(Map.of());
    }

    private static String text(JsonNode json, String field) {
        return json.path(field).asText("");
    }

    private static ItemKind kind(JsonNode json) {
        return TransferJson.kind(text(json, "kind"));
    }

    private static Item item(JsonNode json) {
        return TransferJson.item(json.path("item"));
    }

    private static RestoreOptions options(JsonNode json) {
        return TransferJson.options(json.path("options"));
    }
}
