package io.lazuli.service;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;

/**
 * One kind of stored data: the partitions of a {@link PartitionKind} whose names begin with a prefix. No kind's prefix may begin
 * with that of another kind. A service without a partition kind of its own takes a prefix of {@link PartitionKind#MAP}.
 */
public record RowKind(PartitionKind partitions, String prefix, Lifetime lifetime, Fate fate) {

    /** Whose deletion deletes the data. */
    public enum Lifetime {
        /** The service deletes them in a hook of {@link ServiceContext#onAccountPurge}. */
        ACCOUNT,
        /** They go when their deployment is removed with its state. */
        DEPLOYMENT,
        /** They belong to the cloud, so the service has to limit them. */
        CLOUD
    }

    /** What a backup does with the data. */
    public sealed interface Fate {}

    /** Items of this kind hold them. */
    public record BackedUp(ItemKind item) implements Fate {}

    /** A backup leaves them out. The reason says why a restored cloud does not miss them. */
    public record Transient(String reason) implements Fate {}

    public static RowKind backedUp(PartitionKind partitions, String prefix, Lifetime lifetime, ItemKind item) {
        return new RowKind(partitions, prefix, lifetime, new BackedUp(item));
    }

    public static RowKind notBackedUp(PartitionKind partitions, String prefix, Lifetime lifetime, String reason) {
        return new RowKind(partitions, prefix, lifetime, new Transient(reason));
    }

    /** The {@link Documents} whose names begin so. They belong to the cloud. */
    public static RowKind documents(String prefix, Fate fate) {
        return new RowKind(PartitionKind.JOURNAL, StoredDocuments.PREFIX + prefix, Lifetime.CLOUD, fate);
    }

    /** The partition in that group of the store whose name is the prefix and {@code rest}. */
    public PartitionId partition(int group, String rest) {
        return new PartitionId(group, partitions, prefix + rest);
    }

    public boolean covers(PartitionId partition) {
        return partition.kind() == partitions && partition.name().startsWith(prefix);
    }

    @Override
    public String toString() {
        return partitions + " '" + prefix + "'";
    }
}
