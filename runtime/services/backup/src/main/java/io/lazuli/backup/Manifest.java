package io.lazuli.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.files.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The file that makes a generation, as its JSON has it. See {@link Generation} for the fields that both have.
 *
 * @param run the run that wrote it
 * @param encryption null if secrets were left out
 * @param items for each kind the SHA-256 of each stretch of its list of items
 */
record Manifest(String format, int version, String run, String cloud, String from, String to, List<String> selection,
        List<String> accounts, Generation.Secrets secrets, SecretBox.Encryption encryption, Map<ItemKind, Totals> totals,
        Map<ItemKind, List<String>> items, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> gaps) {

    static final String FORMAT = "lazuli-backup";
    static final int VERSION = 1;
    /** Earlier releases must not read these. They would count a generation with gaps as whole, and prune the last whole one. */
    static final int VERSION_WITH_DATABASES = 2;

    Manifest {
        gaps = gaps == null ? Map.of() : gaps;
    }

    /** Names the backups of one cloud and selection, which replace each other: 16 hex digits. */
    static String seriesOf(String cloud, List<String> selection) {
        return Sha256.of(cloud + "\n" + String.join("\n", selection)).substring(0, 16);
    }

    String series() {
        return seriesOf(cloud, selection);
    }

    Instant end() {
        return Instant.parse(to);
    }

    /** In the order of a restore. */
    List<ItemKind> kinds() {
        return items.keySet().stream().sorted().toList();
    }

    /** The names of the pieces that list the items of this kind. */
    List<String> listsOf(ItemKind kind) {
        return items.getOrDefault(kind, List.of()).stream().map(Pieces::items).toList();
    }

    Generation describe(String id) {
        return describe(id, gaps);
    }

    Generation describe(String id, Map<String, String> knownGaps) {
        return new Generation(id, cloud, from, to, selection, accounts, secrets, totals, knownGaps);
    }
}
