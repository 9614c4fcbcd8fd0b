package io.lazuli.backup;

import io.lazuli.api.backup.ItemKind;
import java.util.List;
import java.util.Map;

/**
 * One finished backup.
 *
 * @param id such as {@code 20300131-120000-1a2b3c4d}
 * @param from the beginning of the interval that all data are of, as {@link java.time.Instant} writes it
 * @param to the end of that interval
 * @param selection the accounts that were asked for; empty for the whole cloud
 * @param accounts the accounts that it holds
 * @param totals of each kind that it holds
 */
public record Generation(String id, String cloud, String from, String to, List<String> selection, List<String> accounts,
        Secrets secrets, Map<ItemKind, Totals> totals) {

    /** What became of keys and secrets. */
    public enum Secrets { ENCRYPTED, OMITTED }
}
