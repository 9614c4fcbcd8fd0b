package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/** What a restore has changed in the cloud so far, for the message of its failure. Any thread. */
final class RestoreChanges {

    private static final int MAX_LISTED = 1_000;

    private final Examples replaced = new Examples(MAX_LISTED);
    private final Examples added = new Examples();
    private final Examples earlier = new Examples(MAX_LISTED);
    /** Items that were told to appear, with no answer yet. */
    private final Set<String> uncertain = new TreeSet<>();

    /** An interrupted run of the same restore has finished the item. */
    void foundRestored(Item item) {
        earlier.add(StoredItem.describe(item));
    }

    /** Runs the step that makes the item appear. The item stays in doubt unless it {@link #appeared} or was cleanly refused. */
    void finishing(Item item, Runnable finish) {
        boolean wasCertain = doubt(item);
        try {
            finish.run();
        } catch (BackupException e) {
            // A deployment and the billing change in several steps, so a refusal may come after the first.
            boolean isAtomic = item.kind().hasAccount() && (!item.kind().equals(ItemKind.ACCOUNT) || e.reason() == Reason.EXISTS);
            if (wasCertain && isAtomic && e.reason() != Reason.BUSY && !Thread.currentThread().isInterrupted()) {
                settle(item);
            }
            throw e;
        }
    }

    void appeared(Item item, boolean existed) {
        settle(item);
        (existed ? replaced : added).add(StoredItem.describe(item));
    }

    synchronized boolean isEmpty() {
        return replaced.isEmpty() && added.isEmpty() && earlier.isEmpty() && uncertain.isEmpty();
    }

    /** Follows the cause of a failure. */
    synchronized String describe() {
        StringJoiner text = new StringJoiner("; ");
        text.add(replaced.isEmpty() && uncertain.isEmpty() ? "this run has replaced nothing" : "replaced: " + replaced);
        if (!uncertain.isEmpty()) {
            text.add("perhaps changed: " + String.join(", ", uncertain));
        }
        if (!added.isEmpty()) {
            text.add("added: " + added);
        }
        if (!earlier.isEmpty()) {
            text.add("restored by an earlier run: " + earlier);
        }
        return text.toString();
    }

    private synchronized boolean doubt(Item item) {
        return uncertain.add(StoredItem.describe(item));
    }

    private synchronized void settle(Item item) {
        uncertain.remove(StoredItem.describe(item));
    }
}
