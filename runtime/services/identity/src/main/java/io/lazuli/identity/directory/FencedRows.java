package io.lazuli.identity.directory;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One partition that any node writes. A change claims it, which fences other writers. It blocks. */
public final class FencedRows {

    private static final int MAX_ATTEMPTS = 10;
    private static final Backoff BACKOFF = Backoff.linear(50, 500);
    private static final long MAX_WAIT_SECONDS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(FencedRows.class);

    /** What is to be written, and the answer once that is done. */
    public record Decision<T>(List<RowOp> ops, T result) {}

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
    public <T> T change(Supplier<Decision<T>> decide) {
        Decision<T> trial = decide.get();
        if (trial.ops().isEmpty()) {
            return trial.result();
        }
        if (!store.formatLevel().hasReached(FormatLevel.IDENTITIES)) {
            throw ApiException.nodesTooOld("identities", FormatLevel.IDENTITIES);
        }
        return TimedLocks.during(turn, MAX_WAIT_SECONDS, () -> {
            for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
                try {
                    Claim claim = Blocking.await(store.claim(partition));
                    Decision<T> decision = decide.get();
                    if (!decision.ops().isEmpty()) {
                        Blocking.await(store.commit(new RowBatch(partition, claim.epoch(), decision.ops())));
                    }
                    return decision.result();
                } catch (FencedException overtaken) {
                    LOG.debug("another node has written {}", partition, overtaken);
                    LockSupport.parkNanos(
                            TimeUnit.MILLISECONDS.toNanos(BACKOFF.jitteredMillis(attempt, ThreadLocalRandom.current())));
                }
            }
            throw ApiException.busy("identities are changed too often at once");
        });
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
