package io.lazuli.backup;

/** @param bytes of the entries' JSON and of their contents; a content that entries with one key share counts once */
public record Totals(long items, long entries, long bytes) {

    public static final Totals NONE = new Totals(0, 0, 0);

    public Totals plus(Totals other) {
        return new Totals(items + other.items, entries + other.entries, bytes + other.bytes);
    }
}
