package io.lazuli.api.backup;

import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * A cloud as a restore sees it. An item is filled where no client sees it, and appears whole. Calls block, can be repeated, and
 * fail with {@link BackupException}. Several items may be restored at a time.
 */
public interface RestoreTarget {

    /** What the cloud has under an item's name. */
    enum State {
        /** Nothing that a restore would overwrite. */
        ABSENT,
        PRESENT,
        /** What an interrupted restore with this id has finished. */
        RESTORED
    }

    State state(Item item, RestoreOptions options);

    /**
     * Why the item would be refused, if that is known now. It changes no data. A deployment is checked against its current
     * package if the cloud has that.
     */
    Optional<String> obstacle(Item item, RestoreOptions options);

    /** Discards what an earlier try left of the item. Returns the handle for the calls below, which any node accepts. */
    String begin(Item item, RestoreOptions options);

    /** Stores exactly {@code lengthBytes}. Only entries with one key may name the result. May run beside other calls. */
    Content upload(String handle, long lengthBytes, InputStream bytes);

    /** The next entries in the order of the backup, with the contents that {@link #upload} gave. One call at a time. */
    void write(String handle, List<Entry> entries);

    /** What the item of a partial restore lacks, in a limited number of lines. For after its last entry, before it appears. */
    List<String> missing(String handle);

    /** Makes the item appear. */
    void finish(String handle, Item item, RestoreOptions options);

    /** Discards what was written of an item that is not finished. */
    void abort(String handle);

    /** All items are finished. From now on they are {@link State#PRESENT}. */
    void end(RestoreOptions options);
}
