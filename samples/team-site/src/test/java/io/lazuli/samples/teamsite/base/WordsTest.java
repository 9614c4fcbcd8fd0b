package io.lazuli.samples.teamsite.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Seeded;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {

    @ParameterizedTest
    @CsvSource({"Ärger,ärger", "A\u0308rger,arger", "STRASSE,Straße", "İzmir,izmir", "ΟΔΟΣ,οδός", "Łódź,LODZ", "ofﬁce,Office",
        "Москва,МОСКВА"})
    void letterCaseAccentsAndLigaturesDoNotCount(String one, String other) {
        assertEquals(Words.fold(one), Words.fold(other));
    }

    @Test
    void namesSortAsPeopleExpect() {
        List<String> names = List.of("adam", "Ärger", "Birne", "Scan 2", "scan 10", "Zoo");
        assertEquals(names, names.reversed().stream().sorted(Comparator.comparing(Words::sortKey)).toList());
    }

    @Test
    void aQueryHasPrefixesOnlyOfLongerWords() {
        assertEquals("(muller:* | mueller:*) & 42 & 東 & 京", Words.Query.of("'Müller' | !42 東京").literal());
    }

    @Test
    void anyTextIsFoundByItsOwnWordsAndBringsNoSyntaxAlong() {
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            String text = Seeded.text(random);
            String vector = Words.vector(text);
            assertTrue(vector.matches("[\\p{L}\\p{N}\\p{M} ]*"), text);
            assertTrue(List.of(vector.split(" ")).containsAll(Words.Query.of(text).words()), text);
        }
    }

    @Test
    void theIndexHasTheSameWordsThatAPassageFinds() {
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            String text = Seeded.text(random);
            assertEquals(Words.find(Words.fold(text)).map(word -> word.group() + " ").distinct().collect(Collectors.joining()),
                    Words.vector(text), text);
        }
    }

    @Test
    void aHugeTextStaysWithinTheLimitOfPostgres() {
        String text = IntStream.range(0, 200_000).mapToObj(number -> "ж" + number).collect(Collectors.joining(" "));
        assertTrue(Words.vector(text).getBytes(StandardCharsets.UTF_8).length < 1 << 20);
    }

    @Test
    void whatIsCleanedCanBeStoredAndStaysAsItIs() {
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            String cleaned = Typed.clean(Seeded.text(random));
            assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(cleaned) && !cleaned.contains("\0"), cleaned);
            assertEquals(cleaned, Typed.clean(cleaned));
            assertEquals(1, (Typed.oneLine(cleaned) + ".").lines().count());
        }
    }

    @ParameterizedTest
    @CsvSource({"Mueller,Müller", "Muller,Müller", "MÜLLER,Mueller", "Mu\u0308ller,Mueller", "muell,Müller", "Groesse,Größe",
        "Größe,GROESSE", "Menue,Menü", "Oel,Öl", "Baeuerle,Bäuerle", "Goethestrasse,Goethestraße", "Soeren,Søren",
        "Poesiebuecher,Poesiebücher", "Rueckuebertragungsgebuehr,Rückübertragungsgebühr"})
    void anUmlautIsFoundInEachSpelling(String typed, String written) {
        assertTrue(Words.Query.of(typed).matches(written));
    }

    @ParameterizedTest
    @CsvSource({"ueller,Eva MÜLLER,true", "Müller,MUELLER AG,true", "mull,Müller,true", "groesse,Übergröße,true",
        "José Mueller,José Müller,true", "true,truck,false", "Bauer,Baur,false", "Mueller,Muller,false"})
    void aPartOfATextHasItsUmlautsInEachSpelling(String typed, String written, boolean found) {
        assertEquals(found, new TextPart(typed).isIn(written));
    }

    @ParameterizedTest
    @CsvSource({"Bauer,Baur", "true,truck", "Quelle,Qulle", "Muller,Mueller"})
    void otherVowelsAreNoUmlauts(String typed, String written) {
        assertFalse(Words.Query.of(typed).matches(written));
    }
}
