package io.lazuli.identity.directory;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One partition that any node writes. A change claims it, which fences other writers. It blocks. */
public final class FencedRows {

    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(50, 500),
            fenced -> ApiException.busy("identities are changed too often at once"));
    private static final long MAX_WAIT_SECONDS = 8;

    private final RowStore store;
    private final PartitionId partition;
    /** The writers of one node take turns, so that they do not fence each other. */
    private final ReentrantLock turn = new ReentrantLock(true);

    public FencedRows(RowStore store, PartitionId partition) {
        this.store = store;
        this.partition = partition;
    }

    public Optional<byte[]> get(String key) {
        return Blocking.await(store.get(partition, bytes(key), ReadPoint.latest()));
    }

    /** The rows from {@code from} to before {@code to}. Pages are read as the stream needs them, each at its own moment. */
    public Stream<Row> scan(String from, String to) {
        Function<byte[], RowPage> page = start -> start == null ? null : Blocking.await(
                store.scan(partition, RowRange.ascending(start, bytes(to), StoreLimits.MAX_PAGE_ROWS), ReadPoint.latest()));
        return Stream.iterate(page.apply(bytes(from)), Objects::nonNull, before -> page.apply(before.next()))
                .flatMap(read -> read.rows().stream());
    }

    /**
     * A change that is refused, or that changes nothing, writes nothing.
     *
     * @param decide reads what it needs; it is called several times
     * @throws ApiException 409 during an upgrade, 503 if too many write at once
     */
    public <T> T change(Supplier<Mutation<T>> decide) {
        Mutation<T> trial = decide.get();
        if (trial.ops().isEmpty()) {
            return trial.result();
        }
        if (!store.formatLevel().hasReached(FormatLevel.IDENTITIES)) {
            throw ApiException.nodesTooOld("identities", FormatLevel.IDENTITIES);
        }
        return TimedLocks.during(turn, MAX_WAIT_SECONDS, () -> COMMITS.updateBlocking(store, partition, claim -> decide.get()));
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
