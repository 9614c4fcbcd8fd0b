package io.lazuli.api.backup;

import java.time.Instant;
import java.util.List;

/**
 * A cloud's data, frozen. Each queue and each PartitionKey is of one moment between {@link Info#from()} and {@link Info#to()}.
 * Calls block, may come from several threads, can be repeated, and fail with {@link BackupException}.
 */
public interface Checkpoint extends AutoCloseable {

    /**
     * @param accounts the names of all accounts, sorted
     * @param kinds of the items that the cloud's services have, sorted
     */
    record Info(String cloud, Instant from, Instant to, List<String> accounts, List<ItemKind> kinds) {

        /** Of a cloud with the {@link ItemKind#BUILT_IN} kinds. */
        public Info(String cloud, Instant from, Instant to, List<String> accounts) {
            this(cloud, from, to, accounts, ItemKind.BUILT_IN);
        }
    }

    Info info();

    /** @param account empty unless {@link ItemKind#hasAccount()} */
    Page<Item> items(ItemKind kind, String account, String cursor);

    Page<Entry> entries(Item item, String cursor);

    /** From 1 to {@link TransferLimits#MAX_READ_BYTES} bytes of a content that an entry of the item names. */
    byte[] read(ItemKind kind, Content content, long offset);

    /** To be called several times in each {@link TransferLimits#CHECKPOINT_LEASE}. */
    void renew();

    /** Never fails. */
    @Override
    void close();
}
