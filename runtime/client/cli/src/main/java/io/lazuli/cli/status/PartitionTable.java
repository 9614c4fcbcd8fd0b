package io.lazuli.cli.status;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PartitionApi.KeyRange;
import io.lazuli.api.storage.PartitionApi.Ranges;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The ranges of the cloud's tables, for people. */
final class PartitionTable {

    private static final int KEY_CHARS = 24;

    private PartitionTable() {}

    static List<Reply<KeyRange>> ranges(AdminClient admin) {
        return admin.pages(PartitionApi.RANGES, marker -> new PartitionApi.ListRanges(null, null, marker), Ranges::nextMarker)
                .stream().flatMap(page -> page.elements(Ranges::ranges, "ranges").stream()).toList();
    }

    static String of(List<KeyRange> ranges) {
        Table table = new Table("ACCOUNT", "TABLE", "FROM", "TO", "STATE", "GROUP", "NODE", "ENTITIES", "SIZE", "WRITES/S",
                "READS/S");
        for (KeyRange range : ranges) {
            table.row(
                    range.account(), range.table(), key(range.low()), key(range.high()), range.state(), range.group(),
                    Objects.toString(range.node(), "-"), range.entities(), ByteCount.of(range.bytes()),
                    perSecond(range.writesPerSecond()), perSecond(range.readsPerSecond()));
        }
        return table.toString();
    }

    private static String key(String key) {
        return key.isEmpty() ? "-" : key.length() <= KEY_CHARS ? key : key.substring(0, KEY_CHARS - 1) + "…";
    }

    private static String perSecond(double rate) {
        return String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%.0f", rate);
    }
}
