package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** Has an account end its imports that are older than {@link ImportRow#MAX_AGE}. What is missed is found the next time. */
final class AbandonedQueueImports {

    /** Of one look; far fewer requests than an account lets wait. */
    private static final int MAX_ENDED = 200;

    private AbandonedQueueImports() {}

    /** Completes when the requests are sent. */
    static CompletionStage<Void> end(RowStore store, PartitionId account, long settledMillis,
            ActorRef<AccountRequest> accounts, ActorRef<AccountReply> replyTo) {
        return store.scan(account, ImportRow.first(MAX_ENDED), ReadPoint.latest()).thenAccept(page -> {
            for (Row row : page.rows()) {
                ImportRow found = ImportRow.of(row.value());
                if (found.begunMillis() + ImportRow.MAX_AGE.toMillis() <= settledMillis) {
                    accounts.tell(new AccountRequest.EndImport(
                            account.toString(), DirectoryRows.nameOf(row.key()), found.partition().toString(), true, replyTo));
                }
            }
        });
    }
}
