package io.lazuli.service.backup;

import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import java.io.InputStream;
import java.util.List;

/**
 * Turns items of one kind into JSON and back. The methods mean what those of {@link Checkpoint} and {@link RestoreTarget} mean.
 * They block, on virtual threads, and keep no state between calls: the next call may go to another node. Failures of the store
 * and of the services may pass through.
 */
public interface ItemTransfer {

    /**
     * Stores what the rows lack so far, before a backup of the whole cloud freezes them. It blocks for a limited time.
     *
     * @return the transfer that reads that checkpoint. Its items tell what could not be stored
     */
    default ItemTransfer prepare() {
        return this;
    }

    /** False if the cloud has no such item. Backups then do not name the kind, so versions that lack it can read them. */
    default boolean isInUse(FrozenRows rows) {
        return true;
    }

    /** Accounts that have such items. A backup holds them also if the cloud has forgotten their keys. */
    default List<String> accountsWithItems(FrozenRows rows) {
        return List.of();
    }

    /** False if something moved between two groups' checkpoints, so that its rows are in neither. New ones are then taken. */
    default boolean isWhole(FrozenRows rows, String account) {
        return true;
    }

    Page<Item> items(FrozenRows rows, String account, String cursor);

    /** @param item as {@link #items} gave it, without its properties and secrets */
    Page<Entry> entries(FrozenRows rows, Item item, String cursor);

    default byte[] read(FrozenRows rows, Content content, long offset) {
        throw new IllegalArgumentException("items of this kind have no contents");
    }

    /** The backup that read these rows on this node has ended. It does not fail. */
    default void release(FrozenRows rows) {}

    boolean exists(Item item);

    /** Of a finished import and an item that exists: false if that was deleted since, and another one has its name. */
    default boolean isMadeBy(String handle, Item item) {
        return true;
    }

    /** Fails as {@link #begin} or {@link #finish} would, as far as that is known now. It changes no data. */
    default void check(Item item, RestoreOptions options) {}

    /** The handle has at most 2,000 characters. */
    String begin(Item item, RestoreOptions options);

    default Content upload(String handle, long lengthBytes, InputStream bytes) {
        throw new IllegalArgumentException("items of this kind have no contents");
    }

    void write(String handle, List<Entry> entries);

    default List<String> missing(String handle) {
        return List.of();
    }

    void finish(String handle, Item item, RestoreOptions options);

    void abort(String handle);
}
