package io.lazuli.backup.service;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.backup.service.RestoreProgress.Mark;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.ItemTransfer;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** This cloud as the target of restores. A handle is the item's kind, a colon, and the handle of that kind's transfer. */
public final class CloudRestoreTarget implements RestoreTarget {

    private final Map<ItemKind, ItemTransfer> transfers;
    private final RestoreProgress progress;
    private final CloudCalls calls;
    private final BooleanSupplier disksAreFull;

    public CloudRestoreTarget(Map<ItemKind, ItemTransfer> transfers, RestoreProgress progress, FormatLevel level,
            BooleanSupplier disksAreFull) {
        this.calls = new CloudCalls(level);
        this.disksAreFull = disksAreFull;
        this.transfers = transfers;
        this.progress = progress;
    }

    @Override
    public State state(Item item, RestoreOptions options) {
        return calls.get(() -> {
            ItemTransfer transfer = CloudCalls.transferOf(transfers, item.kind());
            Optional<Mark> appeared = progress.read(item, options).filter(mark -> hasAppeared(item, options, mark));
            if (!transfer.exists(item)) {
                return State.ABSENT;
            }
            boolean restored = appeared.filter(mark -> transfer.isMadeBy(inner(mark.handle()), item)).isPresent();
            return restored ? State.RESTORED : State.PRESENT;
        });
    }

    /** Only a repeated {@code finish} can tell whether one that was interrupted has made the item appear. */
    private boolean hasAppeared(Item item, RestoreOptions options, Mark mark) {
        try {
            if (!mark.finished()) {
                finish(mark.handle(), item, options);
            }
            return true;
        } catch (BackupException e) {
            if (e.reason() == Reason.BUSY) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public Optional<String> obstacle(Item item, RestoreOptions options) {
        if (disksAreFull.getAsBoolean()) {
            throw new BackupException(Reason.FAILED, "nothing was restored, because the disks of the cloud are full");
        }
        try {
            calls.run(() -> CloudCalls.transferOf(transfers, item.kind()).check(item, options));
            return Optional.empty();
        } catch (BackupException e) {
            if (e.reason() != Reason.FAILED) {
                throw e;
            }
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        return calls.get(() -> item.kind() + ":" + CloudCalls.transferOf(transfers, item.kind()).begin(item, options));
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        return calls.get(() -> transferOf(handle).upload(inner(handle), lengthBytes, bytes));
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        calls.run(() -> transferOf(handle).write(inner(handle), entries));
    }

    @Override
    public List<String> missing(String handle) {
        return calls.get(() -> transferOf(handle).missing(inner(handle)));
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        calls.run(() -> {
            progress.write(item, options, new Mark(handle, false));
            transferOf(handle).finish(inner(handle), item, options);
            progress.write(item, options, new Mark(handle, true));
        });
    }

    @Override
    public void abort(String handle) {
        calls.run(() -> transferOf(handle).abort(inner(handle)));
    }

    @Override
    public void end(RestoreOptions options) {
        calls.run(() -> progress.forget(options));
    }

    private ItemTransfer transferOf(String handle) {
        return CloudCalls.transferOf(transfers, ItemKind.of(handle.substring(0, Math.max(0, handle.indexOf(':')))));
    }

    private static String inner(String handle) {
        return handle.substring(handle.indexOf(':') + 1);
    }
}
