package io.lazuli.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lazuli.api.backup.BackupApi.Backup;
import io.lazuli.api.backup.ItemKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One finished backup.
 *
 * @param id such as {@code 20300131-120000-1a2b3c4d}
 * @param from the beginning of the interval that all data are of, as {@link java.time.Instant} writes it
 * @param to the end of that interval
 * @param selection the accounts that were asked for; empty for the whole cloud
 * @param accounts the accounts that it holds
 * @param totals of each kind that it holds
 * @param gaps why it lacks the data of an item, by names such as {@code database shop}, and why a volume is stale.
 *     It is whole only if there are none. The JSON is then left out
 */
public record Generation(String id, String cloud, String from, String to, List<String> selection, List<String> accounts,
        Secrets secrets, Map<ItemKind, Totals> totals, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> gaps) {

    private static final int MAX_SUMMARY_NAMES = 10;

    /** What became of keys and secrets. */
    public enum Secrets { ENCRYPTED, OMITTED }

    /** The gaps of the items that have no data, and cannot be restored. */
    public Map<String, String> missingItems() {
        Map<String, String> missing = new TreeMap<>(gaps);
        missing.keySet().removeIf(gap -> gap.startsWith(StaleVolumes.GAP_PREFIX));
        return missing;
    }

    /** The other gaps, by the names of their volumes. These are restored from a snapshot that may lack the last writes. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public Map<String, String> staleVolumes() {
        Map<String, String> stale = new TreeMap<>();
        gaps.forEach((gap, cause) -> {
            if (gap.startsWith(StaleVolumes.GAP_PREFIX)) {
                stale.put(gap.substring(StaleVolumes.GAP_PREFIX.length()), cause);
            }
        });
        return stale;
    }

    /** As the cloud records it. */
    public Backup summary(String by, String node, String destination) {
        return new Backup(id, cloud, Instant.parse(from).toEpochMilli(), by, node, destination, abridged(selection),
                abridged(List.copyOf(gaps.keySet())), secrets == Secrets.ENCRYPTED,
                totals.values().stream().mapToLong(Totals::bytes).sum());
    }

    /** The first names, and the number of the rest. */
    public static List<String> abridged(List<String> names) {
        int shown = MAX_SUMMARY_NAMES - 1;
        return names.size() <= MAX_SUMMARY_NAMES ? names
                : Stream.concat(names.stream().limit(shown), Stream.of("and " + (names.size() - shown) + " more")).toList();
    }

    /** For a person, such as {@code database shop (it waits for node-2)}. */
    public String describeGaps() {
        return gaps.entrySet().stream().map(gap -> gap.getKey() + " (" + gap.getValue() + ")").collect(Collectors.joining(", "));
    }
}
