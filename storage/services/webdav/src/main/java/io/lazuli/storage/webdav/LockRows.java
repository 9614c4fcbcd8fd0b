package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows of locks: one partition for each account. A change claims it, which fences other nodes. Most methods block. */
public final class LockRows {

    /** Of the names of the partitions. */
    public static final String PREFIX = "webdav-locks of ";

    private static final int GROUP = 0;
    private static final int MAX_ATTEMPTS = 30;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(20, 500), fenced -> contended());
    private static final int TURNS = 16;
    private static final long MAX_TURN_WAIT_SECONDS = 15;

    private final RowStore store;
    /** Changes of one node wait for each other, so that they do not fence each other. */
    private final List<ReentrantLock> turns = Stream.generate(() -> new ReentrantLock(true)).limit(TURNS).toList();

    public LockRows(RowStore store) {
        this.store = store;
    }

    /** Those of the path's container, or of the whole account if it names none. Some may have expired. */
    List<DavLock> read(DavPath path) {
        return read(path, ReadPoint.latest());
    }

    private List<DavLock> read(DavPath path, ReadPoint at) {
        List<DavLock> locks = new ArrayList<>();
        byte[] from = path.isAboveContainers() ? new byte[0] : (path.container() + "/").getBytes(UTF_8);
        // The digit 0 follows the slash.
        byte[] to = path.isAboveContainers() ? null : (path.container() + "0").getBytes(UTF_8);
        while (from != null) {
            RowPage page = await(
                    store.scan(partition(path.account()), RowRange.ascending(from, to, StoreLimits.MAX_PAGE_ROWS), at));
            page.rows().forEach(row -> locks.add(DavLock.of(path.account(), row)));
            from = page.next();
        }
        return locks;
    }

    /**
     * Changes rows of the path's container or account atomically, and returns whether there was anything to change.
     *
     * @param decision gets all of them. It is asked again after a conflict with another node
     */
    boolean change(DavPath path, Function<List<DavLock>, List<RowOp>> decision) {
        ReentrantLock turn = turns.get(Math.floorMod(path.account().hashCode(), TURNS));
        try {
            if (turn.tryLock(MAX_TURN_WAIT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return changeInTurn(path, decision);
                } finally {
                    turn.unlock();
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw contended();
    }

    private boolean changeInTurn(DavPath path, Function<List<DavLock>, List<RowOp>> decision) {
        if (!isUsable()) {
            throw new StorageException(StorageErrorCode.UPGRADE_NOT_FINISHED);
        }
        return COMMITS.updateBlocking(store, partition(path.account()), claim -> {
            List<RowOp> changes = decision.apply(read(path, claim.at()));
            return new Mutation<>(changes, !changes.isEmpty());
        });
    }

    private static DavException contended() {
        return DavException.busy("Too many locks of this account change at once. Try again.");
    }

    boolean isUsable() {
        return store.formatLevel().hasReached(FormatLevel.SYNC);
    }

    /** Those that have locks. */
    List<String> accounts() {
        List<String> accounts = new ArrayList<>();
        String after = PREFIX;
        while (true) {
            List<String> names = await(store.partitions(GROUP, PartitionKind.MAP, after, StoreLimits.MAX_PAGE_PARTITIONS))
                    .stream().map(PartitionId::name).takeWhile(name -> name.startsWith(PREFIX)).toList();
            names.forEach(name -> accounts.add(name.substring(PREFIX.length())));
            if (names.size() < StoreLimits.MAX_PAGE_PARTITIONS) {
                return accounts;
            }
            after = names.getLast();
        }
    }

    /** Does not block. */
    public CompletionStage<Void> purge(String account) {
        PartitionId partition = partition(account);
        return store.scan(partition, RowRange.ascending(new byte[0], null, 1), ReadPoint.latest()).thenCompose(page -> {
            if (page.rows().isEmpty()) {
                return CompletableFuture.completedStage(null);
            }
            return store.claim(partition).thenCompose(claim -> store.commit(
                    new RowBatch(partition, claim.epoch(), List.of(new RowOp.DeleteRange(new byte[0], null)))))
                    .thenRun(() -> { });
        });
    }

    private static PartitionId partition(String account) {
        return new PartitionId(GROUP, PartitionKind.MAP, PREFIX + account);
    }
}
