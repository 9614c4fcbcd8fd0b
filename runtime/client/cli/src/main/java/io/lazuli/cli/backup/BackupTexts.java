package io.lazuli.cli.backup;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.Generation;
import io.lazuli.backup.PruneResult;
import io.lazuli.backup.Totals;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Results of backups and restores, for people. */
final class BackupTexts {

    private BackupTexts() {}

    static String interval(Generation generation) {
        return Console.plain("the cloud " + generation.cloud() + " between " + generation.from() + " and " + generation.to());
    }

    static String totals(Map<ItemKind, Totals> totals) {
        Table table = new Table("KIND", "ITEMS", "ENTRIES", "SIZE");
        new TreeMap<>(totals).forEach((kind, sum) ->
                table.row(kind.word(), sum.items(), sum.entries(), ByteCount.of(sum.bytes())));
        return table.toString();
    }

    static String generations(List<Generation> generations) {
        Table table = new Table("GENERATION", "CLOUD", "TIME", "OF", "ITEMS", "SIZE", "SECRETS");
        for (Generation generation : generations) {
            Totals sum = generation.totals().values().stream().reduce(Totals.NONE, Totals::plus);
            table.row(generation.id(), generation.cloud(), generation.to(),
                    scope(generation.selection(), generation.gaps().keySet()), sum.items(),
                    ByteCount.of(sum.bytes()), generation.secrets() == Generation.Secrets.ENCRYPTED ? "encrypted" : "left out");
        }
        return generations.isEmpty() ? "No backups." : table.toString();
    }

    static String scope(List<String> selection, Collection<String> gaps) {
        if (!gaps.isEmpty()) {
            return "all but " + String.join(", ", gaps);
        }
        return selection.isEmpty() ? "everything" : String.join(" ", selection);
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String gaps(Generation generation) {
        List<String> parts = new ArrayList<>();
        if (!generation.missingItems().isEmpty()) {
            parts.add("LACKS " + withCauses("", generation.missingItems()));
        }
        if (!generation.staleVolumes().isEmpty()) {
            parts.add("may lack the last writes of " + withCauses("STALE volume ", generation.staleVolumes()));
        }
        return Console.plain("backup " + generation.id() + " " + String.join(", and ", parts));
    }

    private static String withCauses(String prefix, Map<String, String> causes) {
        return causes.entrySet().stream().map(cause -> prefix + cause.getKey() + " (" + cause.getValue() + ")")
                .collect(Collectors.joining(", "));
    }

    static String removal(PruneResult result) {
        return "Generations: " + result.keptGenerations() + " kept, " + result.removed().size() + " removed. "
                + ByteCount.of(result.freedBytes()) + " freed."
                + (result.deferred().isEmpty() ? "" : "\nUnused data stay for now: " + result.deferred());
    }
}
