package io.lazuli.storage.journal;

import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The rows of one persistence id, as its writer sees them. */
interface JournalRows {

    /** Sees what was committed before. */
    CompletionStage<RowPage> scan(RowRange range);

    CompletionStage<?> commit(List<RowOp> ops);
}
