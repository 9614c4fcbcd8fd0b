package io.lazuli.samples.teamsite.items;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Seeded;
import io.lazuli.samples.teamsite.base.Words;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PassageTest {

    @Test
    void aPassageMarksTheWordsAsTheyAreWritten() {
        Passage passage = Passage.of("word ".repeat(100) + "Herr Müller kommt.", Words.Query.of("MULL"));
        assertEquals(List.of("Müller"), passage.parts().stream().filter(Passage.Part::found).map(Passage.Part::text).toList());
        assertTrue(passage.parts().getFirst().text().startsWith("…word"));
    }

    @Test
    void aPassageIsAlwaysAPartOfItsText() {
        Random random = Seeded.random();
        for (int round = 0; round < 1_000; round++) {
            String text = Stream.generate(() -> Seeded.text(random)).limit(30).collect(Collectors.joining());
            String shown = Passage.of(text, Words.Query.of(Seeded.text(random))).parts().stream().map(Passage.Part::text)
                    .collect(Collectors.joining());
            assertTrue(text.contains(shown.replace("…", "")), text);
        }
    }

    @Test
    void aMentionIsNoMailAddressAndEndsBeforePunctuation() {
        assertEquals(List.of("ada", "bob.m", "eve@example.org"),
                Comments.mentionsIn("@ada, ask (@bob.m). Mail info@example.org or @eve@example.org! @ada"));
    }
}
