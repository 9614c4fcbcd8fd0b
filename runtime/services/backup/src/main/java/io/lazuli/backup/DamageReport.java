package io.lazuli.backup;

import io.lazuli.api.backup.ItemKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Words what a verification has found, for a person who does not know the format: which backups are damaged, which data they
 * cannot restore, and what to do. The cloud stores the text, so its length is bounded. For one thread.
 */
final class DamageReport {

    private static final int MAX_LINES_OF_LOSSES = 5;
    private static final int MAX_NAMED_ITEMS = 10;

    /** What one backup has lost. */
    private static final class Losses {
        private final Examples items = new Examples(MAX_NAMED_ITEMS);
        private final Set<ItemKind> unlistedKinds = new TreeSet<>();
        private int lostLists;
        private boolean isTotal;
        /** The losses of one item follow each other. */
        private String lastItem = "";

        String describe() {
            if (isTotal) {
                return "Nothing can be restored.";
            }
            List<String> lost = new ArrayList<>(items.isEmpty() ? List.of() : List.of(items.toString()));
            if (!unlistedKinds.isEmpty()) {
                lost.add("some or all data of these kinds: "
                        + String.join(", ", unlistedKinds.stream().map(ItemKind::word).toList()));
            }
            return "Cannot be restored: " + String.join("; ", lost) + ".";
        }
    }

    /** By the ids of backups, which sort by time. The newest is first. */
    private final Map<String, Losses> damaged = new TreeMap<>(Comparator.reverseOrder());
    private final Set<String> ofLaterVersions = new TreeSet<>();

    void add(Manifests.Found backup, GenerationWalk.Loss loss) {
        Losses losses = damaged.computeIfAbsent(backup.id(), id -> new Losses());
        if (loss.item().isEmpty()) {
            losses.unlistedKinds.add(loss.kind());
            losses.lostLists++;
            Manifest manifest = backup.manifest();
            losses.isTotal = losses.lostLists == manifest.items().values().stream().mapToInt(List::size).sum();
            return;
        }
        String item = StoredItem.describe(loss.item().get());
        if (!item.equals(losses.lastItem)) {
            losses.items.add(item);
            losses.lastItem = item;
        }
    }

    void addUnreadable(String id, boolean isOfLaterVersion) {
        if (isOfLaterVersion) {
            ofLaterVersions.add(id);
        } else {
            damaged.computeIfAbsent(id, any -> new Losses()).isTotal = true;
        }
    }

    /**
     * @param checked the ids of all backups
     * @param isNoted whether the destination has taken the marks of the damage
     */
    String text(Collection<String> checked, boolean isNoted) {
        List<String> lines = new ArrayList<>(linesOfLosses());
        if (!ofLaterVersions.isEmpty()) {
            lines.add("Only a later Lazuli can check and restore " + Examples.of(ofLaterVersions) + ".");
        }
        if (!damaged.isEmpty()) {
            lines.add(checked.stream().filter(id -> !damaged.containsKey(id) && !ofLaterVersions.contains(id))
                    .max(Comparator.naturalOrder()).map(id -> "The newest undamaged backup is " + id + ".")
                    .orElse("No backup here is undamaged."));
        }
        if (!isNoted) {
            lines.add("The damage could not be noted in the destination, so later backups would rely on the damaged files. "
                    + "Verify again with the right to write, or back up to another place.");
        } else if (!damaged.isEmpty()) {
            lines.add("Make a backup now, and verify again. It sends again what the cloud still has, which also repairs older "
                    + "backups.");
            lines.add("While a backup stays damaged, the removal of old backups frees no space. To give one up, delete its file "
                    + "in the destination, such as " + Manifests.fileOf(damaged.keySet().iterator().next()) + ".");
        } else if (ofLaterVersions.isEmpty()) {
            lines.add("No backup needs the damaged files. The next removal of old backups deletes them.");
        }
        return String.join("\n", lines);
    }

    /** Backups share their data, so those with the same losses share a line. */
    private List<String> linesOfLosses() {
        Map<String, List<String>> idsByLosses = new LinkedHashMap<>();
        damaged.forEach((id, losses) -> idsByLosses.computeIfAbsent(losses.describe(), any -> new ArrayList<>()).add(id));
        List<String> lines = new ArrayList<>();
        List<String> others = new ArrayList<>();
        idsByLosses.forEach((losses, ids) -> {
            if (lines.size() < MAX_LINES_OF_LOSSES) {
                lines.add((ids.size() == 1 ? "Backup " + ids.getFirst() + " is" : "The backups " + Examples.of(ids) + " are")
                        + " damaged. " + losses);
            } else {
                others.addAll(ids);
            }
        });
        if (!others.isEmpty()) {
            lines.add("Also damaged: " + Examples.of(others) + ".");
        }
        return lines;
    }
}
