package io.lazuli.testsupport;

import java.util.Random;

/** Makes texts of long runs, on which parsers recurse, backtrack and expand. */
public final class HostileText {

    private static final int MAX_RUNS = 4;

    private HostileText() {}

    /** In each copy of the fragment, {@code <n>} is its number from 1, and {@code <p>} the number before. */
    public static String repeat(String fragment, int count) {
        if (!fragment.contains("<n>") && !fragment.contains("<p>")) {
            return fragment.repeat(count);
        }
        StringBuilder text = new StringBuilder();
        for (int number = 1; number <= count; number++) {
            text.append(fragment.replace("<n>", Integer.toString(number)).replace("<p>", Integer.toString(number - 1)));
        }
        return text.toString();
    }

    /** A few runs of the fragments. Each is single, short, or as long as fits. */
    public static String of(Random random, int maxChars, String... fragments) {
        StringBuilder text = new StringBuilder();
        int runs = 1 + random.nextInt(MAX_RUNS);
        for (int run = 0; run < runs; run++) {
            String fragment = fragments[random.nextInt(fragments.length)];
            int most = Math.max(1, maxChars / runs / fragment.replaceAll("<[np]>", "00000").length());
            int[] counts = {1, Math.min(most, 20 + random.nextInt(60)), most};
            text.append(repeat(fragment, counts[random.nextInt(counts.length)]));
        }
        return text.toString();
    }
}
