package io.lazuli.service.backup;

import io.lazuli.api.backup.Item;
import java.util.Optional;

/** Containers as items, for a service that keeps its data in an internal account. Backups pass such an account by. */
public interface ContainerItems extends ItemTransfer {

    record Blob(byte[] bytes, long modifiedMillis) {}

    /** A small blob that was put in one piece. */
    Optional<Blob> blob(FrozenRows rows, Item container, String name);

    /** False if its blobs lie in several groups, whose checkpoints are taken side by side. */
    boolean isOfOneMoment(FrozenRows rows, Item container);

    /** A private container that is made now, to be filled with the entries of another. */
    Item fresh(String account, String name);
}
