package io.lazuli.fabric.project;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import java.util.List;
import java.util.stream.Stream;

/** Changes one list of network rules. Pure. A refusal is a {@link FabricException}. */
public final class RuleList {

    public static final int MAX_ENTRIES = 200;

    private RuleList() {}

    /** What is listed already is not added again. */
    public static <T> List<T> with(List<T> list, List<T> added) {
        List<T> all = Stream.concat(list.stream(), added.stream()).distinct().toList();
        if (all.size() > MAX_ENTRIES) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                    "the list would have " + all.size() + " entries, and the limit is " + MAX_ENTRIES + "; remove some first");
        }
        return all;
    }

    public static <T> List<T> changed(List<T> list, List<T> entries, boolean remove) {
        return remove ? list.stream().filter(entry -> !entries.contains(entry)).toList() : with(list, entries);
    }

    /** A removal with a typing error must not look as if it had ended an access. */
    public static <T> void requireListed(List<T> list, List<T> entries, String title) {
        entries.stream().filter(entry -> !list.contains(entry)).findFirst().ifPresent(entry -> {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                    "'" + entry + "' is not among " + title + "; name an entry as 'lazuli network' shows it");
        });
    }
}
