package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.writer.CallRows;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The rows that all directories of an account have, besides their entries. Durable format: golden-file tests hold it; values begin with
 * a version byte.
 *
 * <pre>
 * n       the next number that is given
 * p       the service's properties, absent while they are the initial ones
 * a slot  the answer of one of the last calls: {@link CallRows}
 * w name  present while that entry is unfinished: what a new owner has to finish
 * </pre>
 */
public final class DirectoryRows {

    public static final CallRows CALLS = new CallRows(CallRows.OF_SINGLE_CALLS, (byte) 'a');

    private static final byte VERSION = 1;
    private static final byte WORK = 'w';

    private DirectoryRows() {}

    /**
     * Deletes the answers of a directory's last calls. Only for an account that nobody can call any more: a call that is repeated
     * afterwards is done anew. The directory's actor is fenced by this, and opens again at its next request. So that it
     * drops no work, this fails with an {@link IllegalStateException} while an entry is unfinished.
     */
    public static CompletionStage<Void> deleteAnswers(RowStore store, PartitionId directory) {
        return store.scan(directory, RowRange.ascending(workBegin(), workEnd(), 1), ReadPoint.latest())
                .thenCompose(work -> work.rows().isEmpty() ? store.claim(directory)
                        : CompletableFuture.failedStage(new IllegalStateException(directory + " is still deleting")))
                .thenCompose(claim -> store.commit(new RowBatch(directory, claim.epoch(), List.of(CALLS.removal()))))
                .thenAccept(at -> { });
    }

    public static byte[] counterKey() {
        return new byte[] {'n'};
    }

    public static byte[] counterValue(long next) {
        return new RowWriter(VERSION).longs(next).bytes();
    }

    /** Numbers begin with 1. */
    public static long counterOf(Optional<byte[]> value) {
        return value.map(bytes -> new RowScanner(bytes, VERSION).longs()).orElse(1L);
    }

    public static byte[] propertiesKey() {
        return new byte[] {'p'};
    }

    public static byte[] workKey(String name) {
        return key(WORK, name);
    }

    public static byte[] workValue() {
        return new byte[] {VERSION};
    }

    public static byte[] workBegin() {
        return new byte[] {WORK};
    }

    public static byte[] workEnd() {
        return new byte[] {WORK + 1};
    }

    /** Of the row of this kind with that name, or where such names begin. */
    public static byte[] key(byte kind, String name) {
        byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + utf8.length).put(kind).put(utf8).array();
    }

    /** The name in a {@link #key}. */
    public static String nameOf(byte[] key) {
        return new String(key, 1, key.length - 1, StandardCharsets.UTF_8);
    }
}
