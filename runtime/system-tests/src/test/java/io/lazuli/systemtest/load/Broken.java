package io.lazuli.systemtest.load;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What was promised to clients and not kept, one text for each message, entity or blob.
 *
 * @param lost acknowledged, and not there or older than the last acknowledged write
 * @param back seen again after an acknowledged delete
 * @param twice given to two readers at a time, or a reader's hold on it was forgotten
 * @param unchecked what could not be looked at in the end
 */
public record Broken(List<String> lost, List<String> back, List<String> twice, List<String> unchecked) {

    public static final Broken NOTHING = new Broken(List.of(), List.of(), List.of(), List.of());

    private static final int MAX_NAMED = 10;

    static Broken of(String queue, QueueLedger ledger, Collection<String> lost) {
        return new Broken(
                named(queue, lost), named(queue, both(ledger.reappearedAfterDelete(), ledger.neverSent())),
                named(queue, both(ledger.seenByTwoReaders(), ledger.refusedDeletes())), List.of());
    }

    public static Broken lost(String where, Collection<String> what) {
        return new Broken(named(where, what), List.of(), List.of(), List.of());
    }

    public static Broken unchecked(String what) {
        return new Broken(List.of(), List.of(), List.of(), List.of(what));
    }

    private static List<String> named(String where, Collection<String> what) {
        return what.stream().map(one -> where + "/" + one).toList();
    }

    private static <T> List<T> both(Collection<T> some, Collection<T> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    public Broken and(Broken other) {
        return new Broken(
                both(lost, other.lost), both(back, other.back), both(twice, other.twice), both(unchecked, other.unchecked));
    }

    public boolean isNothing() {
        return equals(NOTHING);
    }

    /** Names a few of each. */
    @Override
    public String toString() {
        return "lost " + few(lost) + ", back " + few(back) + ", double " + few(twice) + ", unchecked " + few(unchecked);
    }

    private static String few(List<String> all) {
        return all.size() <= MAX_NAMED ? all.toString() : all.size() + ", first " + all.subList(0, MAX_NAMED);
    }
}
