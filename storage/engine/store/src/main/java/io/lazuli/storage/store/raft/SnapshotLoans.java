package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.util.Utils;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The snapshots that this replica keeps open for peers which repair their rows. Nobody gives one back, so a peer that dies leaks
 * nothing: a loan ends when it is idle. Any thread may use it.
 */
final class SnapshotLoans implements AutoCloseable {

    private static final int MAX_LOANS = 8;
    /** A receiver with a full disk asks for nothing until it has room again, and then begins anew. */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final VerifiedSnapshots storage;
    private final List<VerifyingReader> loans = new ArrayList<>();
    private boolean closed;

    SnapshotLoans(VerifiedSnapshots storage) {
        this.storage = storage;
    }

    /** Where the newest snapshot can be copied from. Empty if there is none, or too many are lent. */
    synchronized Optional<String> lend() {
        VerifyingReader reader = closed || loans.size() >= MAX_LOANS ? null : storage.open();
        if (reader == null) {
            return Optional.empty();
        }
        loans.add(reader);
        return Optional.of(reader.generateURIForCopy());
    }

    synchronized void endIdle(long nowNanos) {
        List<VerifyingReader> idle = loans.stream().filter(loan -> nowNanos - loan.usedNanos() >= MAX_IDLE_NANOS).toList();
        // Readers are equal to each other if their statuses are.
        loans.removeIf(loan -> idle.stream().anyMatch(one -> one == loan));
        idle.forEach(Utils::closeQuietly);
    }

    @Override
    public synchronized void close() {
        closed = true;
        loans.forEach(Utils::closeQuietly);
        loans.clear();
    }
}
