package io.lazuli.packing.hocon;

import io.lazuli.packing.hocon.HoconOutline.Key;
import io.lazuli.packing.hocon.HoconOutline.Substitution;
import io.lazuli.packing.hocon.HoconOutline.Value;

/**
 * An upper estimate of what Typesafe Config 1.4.9 spends on a text. It walks through the values as the resolver would, but only
 * counts, and stops at the first limit. Where the library would look at some values of a key, it counts all of them.
 */
final class HoconCost {

    /** So many characters are copied in one step. */
    private static final int CHARS_PER_STEP = 256;
    /** The steps for an entry of a copied object that stays in the heap. */
    private static final int STEPS_PER_KEPT_ENTRY = 8;
    /** The resolver copies its whole table of results for each new one, and so many entries in one step. */
    private static final int RESULTS_PER_STEP = 64;

    private final String origin;
    private final HoconLimits limits;
    private final Key top;
    private long chars;
    private long values;
    private long copiedChars;
    private long steps;
    private long results;
    private int deepest;
    /** The resolver forgets results when it meets a cycle. */
    private boolean cyclic;
    private Value substituting;

    /** How the resolver comes to a value. */
    private enum Visit {
        WHOLE,
        /** It is on the way to a longer path. The result is then not always kept. */
        PASSING,
        /** It is inside a value whose result is known, so it takes no steps. */
        KNOWN
    }

    private HoconCost(Key top, String origin, HoconLimits limits) {
        this.top = top;
        this.origin = origin;
        this.limits = limits;
    }

    /** Returns the steps. @throws HoconLimitException at the first limit */
    static long check(HoconOutline outline, String origin, HoconLimits limits) {
        HoconCost cost = new HoconCost(outline.root.key, origin, limits);
        cost.parse(outline.root);
        cost.resolve(outline.root, Visit.WHOLE, 0);
        return cost.allSteps() + cost.values + cost.chars / STEPS_PER_KEPT_ENTRY;
    }

    /** The parser copies an object for each merge, and a concatenation for each piece. Returns whether it has substitutions. */
    private boolean parse(Value value) {
        boolean unresolved = !value.substitutions.isEmpty();
        for (Value inner : value.inner) {
            unresolved |= parse(inner);
        }
        Key key = value.key;
        long merges = value.objects - (value == key.values.getFirst() ? 1L : 0L);
        steps += Math.max(0, merges) * key.children.size() + (key.layered ? key.values.size() / 2 : 0)
                + (value.pieces - 1L) * (value.chars + (long) Integer.BYTES * value.inner.size()) / CHARS_PER_STEP;
        results += unresolved ? value.inner.size() + value.pieces : 0;
        checkLimits();
        return unresolved;
    }

    private void resolve(Value value, Visit visit, int depth) {
        steps++;
        deepest = Math.max(deepest, depth);
        checkLimits();
        Key key = value.key;
        Integer extension = key.extensions.higher(value.number);
        if (value.number >= key.hiddenFrom || (extension != null && extension < key.hiddenFrom && isStacked(key))) {
            return;
        }
        boolean known = visit == Visit.KNOWN
                || (value.resolved && value.certain && !cyclic && (visit == Visit.WHOLE || value.pieces > 1));
        long charsBefore = chars;
        long valuesBefore = values;
        chars += value.chars;
        values++;
        resolveParts(value, known ? Visit.KNOWN : value.pieces > 1 ? Visit.WHOLE : visit, depth);
        if (!known && !value.substitutions.isEmpty()) {
            combine(value, chars - charsBefore, values - valuesBefore);
        }
        value.resolved |= visit == Visit.WHOLE;
        checkLimits();
    }

    private void resolveParts(Value value, Visit visit, int depth) {
        Key key = value.key;
        int hiddenBefore = key.hiddenFrom;
        if (!value.substitutions.isEmpty() && key.values.size() > 1 && isStacked(key)) {
            key.hiddenFrom = value.number;
        }
        // However such a chain of += is ordered, it has each value of the key once. So one look-up stands for all.
        boolean unordered = value.appends && !isStacked(key);
        for (Substitution substitution : value.substitutions) {
            if (substitution.resolving || (unordered && key.appending)) {
                // A lone reference to the own key, as in a first +=, makes the resolver forget nothing.
                cyclic |= substituting != value || (value.substitutions.size() + value.count > 2 && !value.appends);
                steps++;
                continue;
            }
            Value outer = substituting;
            substituting = value;
            substitution.resolving = true;
            key.appending |= unordered;
            lookUp(substitution, visit, depth + (unordered ? key.values.size() : 1));
            key.appending &= !unordered;
            substitution.resolving = false;
            substituting = outer;
        }
        for (Value inner : value.inner) {
            resolve(inner, visit, depth + 1);
        }
        key.hiddenFrom = hiddenBefore;
    }

    /** Only below plain objects do the values of a key form one stack, in which each sees just the earlier ones. */
    private static boolean isStacked(Key key) {
        return key.parent == null || (!key.parent.layered && isStacked(key.parent));
    }

    private void lookUp(Substitution substitution, Visit visit, int depth) {
        Key key = top;
        int hiddenFrom = Integer.MAX_VALUE;
        long entries = 0;
        int level = 0;
        spend(visit, depth, substitution.path.size() + 1L);
        for (String name : substitution.path) {
            entries += key.children.size();
            spend(visit, key.children.size() / STEPS_PER_KEPT_ENTRY, 0);
            key = key.children.get(name);
            if (key == null) {
                return;
            }
            hiddenFrom = Math.min(hiddenFrom, key.hiddenFrom);
            if (++level == substitution.path.size()) {
                resolveAll(key, hiddenFrom, visit, depth);
            } else if (key.layered) {
                spend(visit, entries * STEPS_PER_KEPT_ENTRY, key.values.size());
                pass(key, hiddenFrom, visit, depth + level);
            }
        }
    }

    private void resolveAll(Key key, int hiddenFrom, Visit visit, int depth) {
        for (Value value : key.values) {
            if (value.number >= hiddenFrom) {
                return;
            }
            resolve(value, visit, depth);
        }
    }

    /** Any substitution among the values of a key may bring the rest of the path. The layers are merged for each look-up. */
    private void pass(Key key, int hiddenFrom, Visit visit, int depth) {
        long valuesBefore = values;
        long written = 0;
        for (Value value : key.values) {
            steps++;
            written += value.count;
            if (value.number < hiddenFrom && (!value.substitutions.isEmpty() || value.pieces > value.objects)) {
                resolve(value, visit == Visit.KNOWN ? visit : Visit.PASSING, depth);
            }
        }
        spend(visit, (key.values.size() - 1L + STEPS_PER_KEPT_ENTRY) * (written + values - valuesBefore), 0);
    }

    /** The resolver joins the pieces, and merges the result with the other values of the key. */
    private void combine(Value value, long ownChars, long ownValues) {
        long layers = value.key.values.size() - 1L;
        if (value.pieces > 1 && value.objects == 0 && !value.appends) {
            copiedChars += ownChars;
        }
        steps += (value.pieces - 1L) * (ownValues + ownChars / CHARS_PER_STEP);
        if (layers > 0) {
            // It builds the stack of the earlier values one by one, and copies all objects above the key to put it there.
            steps += value.appends ? layers * layers / 4 : layers * (layers * layers / 16 + ownValues);
            for (Key above = value.key.parent; above != null; above = above.parent) {
                steps += (long) above.children.size() * STEPS_PER_KEPT_ENTRY;
            }
        }
    }

    private void spend(Visit visit, long moreSteps, long moreResults) {
        steps += visit == Visit.KNOWN ? 1 : moreSteps;
        results += visit == Visit.KNOWN ? 0 : moreResults;
        checkLimits();
    }

    /** Each level of the resolver keeps its own copy of the table of results. */
    private long allSteps() {
        return steps + results * (results / RESULTS_PER_STEP + 2L * deepest);
    }

    private void checkLimits() {
        if (deepest > HoconLimits.MAX_DEPTH) {
            throw new HoconLimitException(origin, HoconLimits.TOO_DEEP);
        }
        if (Math.max(chars, copiedChars) > limits.maxChars()) {
            throw new HoconLimitException(origin, "it expands to more than " + limits.maxChars()
                    + " characters; use fewer substitutions, and put long texts into files");
        }
        if (values > limits.maxValues()) {
            throw tooManyValues(origin, limits);
        }
        if (allSteps() > limits.maxSteps()) {
            throw new HoconLimitException(origin, "it takes more than " + limits.maxSteps()
                    + " steps to merge and resolve; write each key once, in blocks, and use fewer substitutions");
        }
    }

    static HoconLimitException tooManyValues(String origin, HoconLimits limits) {
        return new HoconLimitException(origin, "it expands to more than " + limits.maxValues()
                + " values; use fewer substitutions and shorter lists");
    }
}
