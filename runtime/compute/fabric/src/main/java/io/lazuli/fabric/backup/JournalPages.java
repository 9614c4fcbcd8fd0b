package io.lazuli.fabric.backup;

import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.fabric.state.ShardRecord;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.journal.JournalRecord;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A deployment's journals as pages of entries. A cursor is the key of the next row in hex, a space, and its journal. Blocks. */
record JournalPages(RowStore store, String deployment) {

    private static final int PAGE_JOURNALS = 250;
    /** Of rows, whose JSON is larger. */
    private static final int PAGE_BYTES = TransferLimits.BATCH_BYTES / 2;

    Page<Entry> page(String cursor) {
        JournalExport export = new JournalExport(store);
        String[] position = cursor.isEmpty() ? new String[] {"", ""} : cursor.split(" ", 2);
        byte[] from = HexFormat.of().parseHex(position[0]);
        List<String> journals = new ArrayList<>(cursor.isEmpty() ? List.of() : List.of(position[1]));
        journals.addAll(export.journals(deployment, position[1], PAGE_JOURNALS));
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (int index = 0; index < journals.size(); index++) {
            String journal = journals.get(index);
            // The last of a full list is left for the next page, which looks for more behind it.
            if (bytes >= PAGE_BYTES || entries.size() >= TransferLimits.MAX_BATCH_ENTRIES || index == PAGE_JOURNALS - 1) {
                return new Page<>(entries, " " + journal);
            }
            JournalExport.Located located = export.locate(deployment, journal);
            RowRange range = new RowRange(index == 0 ? from : new byte[0], null,
                    TransferLimits.MAX_BATCH_ENTRIES - entries.size(), (int) (PAGE_BYTES - bytes), false);
            RowPage page = Blocking.await(store.scan(located.partition(), range, ReadPoint.latest()));
            page.rows().forEach(row -> entry(located, row).ifPresent(entries::add));
            bytes += page.bytes() + (long) page.rows().size() * located.name().length();
            if (page.more()) {
                return new Page<>(entries, HexFormat.of().formatHex(page.next()) + " " + journal);
            }
        }
        return Page.last(entries);
    }

    private Optional<Entry> entry(JournalExport.Located journal, Row row) {
        Function<byte[], Optional<byte[]>> rows = key -> Blocking.await(store.get(journal.partition(), key, ReadPoint.latest()));
        return JournalExport.isShard(journal.journal())
                ? ShardRecord.of(row, rows).map(record -> JournalJson.entry(journal, record))
                : JournalRecord.of(row, rows).map(record -> JournalJson.entry(journal, record));
    }
}
