package io.lazuli.samples.teamsite.base;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Random input for property tests. {@code -Dlazuli.seed=N} repeats a run. */
public final class Seeded {

    private static final List<String> PIECES = List.of("a", "Z", "ä", "Ä", "a\u0308", "ß", "ẞ", "İ", "ς", "ﬁ", "東", "ก", "й", "😀",
            "7", "½", " ", "\u00a0", "\n", "\r\n", "\t", "\0", "\ud800", "'", "\"", "\\", ":", "*", "&", "|", "!", "(", ")", "<",
            ">", "%", "+", "=", "#", "?", "/", "-", ".", "@", "\u00ad", "\u2028");

    private Seeded() {}

    public static Random random() {
        return new Random(TestSeed.get());
    }

    /** Up to 30 characters that have caused trouble somewhere. */
    public static String text(Random random) {
        return random.ints(random.nextInt(30), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
    }
}
