package io.lazuli.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The first few of any number of texts, for a message. Any thread. */
final class Examples {

    private static final int MAX_SHOWN = 5;

    private final int maxShown;
    private final List<String> shown = new ArrayList<>();
    private long count;

    Examples() {
        this(MAX_SHOWN);
    }

    Examples(int maxShown) {
        this.maxShown = maxShown;
    }

    static Examples of(Collection<String> texts) {
        Examples examples = new Examples();
        texts.forEach(examples::add);
        return examples;
    }

    synchronized void add(String text) {
        if (count++ < maxShown) {
            shown.add(text);
        }
    }

    synchronized boolean isEmpty() {
        return count == 0;
    }

    @Override
    public synchronized String toString() {
        return count == 0 ? "none" : String.join(", ", shown)
                + (count > maxShown ? " and " + (count - maxShown) + " more" : "");
    }
}
