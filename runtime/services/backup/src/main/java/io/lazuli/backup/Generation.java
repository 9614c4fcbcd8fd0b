package io.lazuli.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.backup.ItemKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One finished backup.
 *
 * @param id such as {@code 20300131-120000-1a2b3c4d}
 * @param from the beginning of the interval that all data are of, as {@link java.time.Instant} writes it
 * @param to the end of that interval
 * @param selection the accounts that were asked for; empty for the whole cloud
 * @param accounts the accounts that it holds
 * @param totals of each kind that it holds
 * @param gaps why it lacks the data of an item, by names such as {@code database shop}. The JSON is left out if there are none
 */
public record Generation(String id, String cloud, String from, String to, List<String> selection, List<String> accounts,
        Secrets secrets, Map<ItemKind, Totals> totals, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> gaps) {

    /** What became of keys and secrets. */
    public enum Secrets { ENCRYPTED, OMITTED }

    /** For a person, such as {@code database shop (it waits for node-2)}. */
    public String describeGaps() {
        return gaps.entrySet().stream().map(gap -> gap.getKey() + " (" + gap.getValue() + ")").collect(Collectors.joining(", "));
    }
}
