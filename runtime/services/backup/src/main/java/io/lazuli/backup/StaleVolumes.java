package io.lazuli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.pack.Catalog;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a generation names a volume that may have had unstored writes. The mark is a gap whose name is that of no item. So earlier
 * releases do not count the generation as whole either, and still restore the volume.
 */
final class StaleVolumes {

    /** The volume's name follows. It is stored. */
    static final String GAP_PREFIX = "any unstored writes of stale volume ";

    private StaleVolumes() {}

    /** The cause and the time of the snapshot, for an item that a cloud has listed. Empty if it has all writes. */
    static Optional<String> gapOf(Item volume, BackupSource source) {
        JsonNode told = volume.properties().path(Item.STALE_CAUSE);
        String cause = told.isTextual() ? told.asText() : source.hasAllWrites(volume) ? ""
                : "the cloud runs an earlier version, which takes no snapshot for a backup; upgrade it, or stop the deployment";
        return cause.isEmpty() ? Optional.empty() : Optional.of(cause + "; "
                + snapshotTime(volume).map(time -> "its newest snapshot is of " + time).orElse("it has no snapshot"));
    }

    /** Adds the marks that a command line of an earlier release has not made. It has stored the cloud's causes in the items. */
    static Generation withUnmarked(Manifests.Found found, Catalog catalog) {
        Map<String, String> gaps = new TreeMap<>(found.manifest().gaps());
        for (String list : found.manifest().listsOf(ItemKind.VOLUME)) {
            Pieces.forEachLine(catalog, list, line -> {
                Item volume = TransferJson.item(line.json());
                causeIn(volume).ifPresent(cause -> gaps.putIfAbsent(GAP_PREFIX + volume.name(), cause));
            });
        }
        return found.manifest().describe(found.id(), gaps);
    }

    /** For the result of a restore, after the time of the snapshot. Empty unless the volume is stale. */
    static Optional<String> warningOf(Item volume, Manifest manifest) {
        String age = snapshotTime(volume).map(time -> Duration.between(time, Instant.parse(manifest.from())))
                .map(older -> ", " + words(older) + " before the backup").orElse("");
        boolean stale = manifest.gaps().containsKey(GAP_PREFIX + volume.name()) || causeIn(volume).isPresent();
        return stale ? Optional.of(age + "; it is STALE, and may lack later writes") : Optional.empty();
    }

    private static Optional<String> causeIn(Item volume) {
        return Optional.of(volume.properties().path(Item.STALE_CAUSE).asText()).filter(cause -> !cause.isEmpty());
    }

    private static Optional<Instant> snapshotTime(Item volume) {
        return Optional.ofNullable(volume.properties().path(Item.SNAPSHOT_AT).textValue()).map(Instant::parse);
    }

    private static String words(Duration age) {
        if (age.toHours() > 1) {
            return age.toDays() > 1 ? age.toDays() + " days" : age.toHours() + " hours";
        }
        return age.toMinutes() > 1 ? age.toMinutes() + " minutes" : Math.max(0, age.toSeconds()) + " s";
    }
}
