package io.lazuli.samples.teamsite.people;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersonTest {

    @ParameterizedTest
    @CsvSource({"BOB MÜLLER,true", "@bob,true", "Bob Muller (bob),true", "Bob@example.org,true", "Bob Muller,false"})
    void aNameWithOtherAccentsIsOnlySimilar(String text, boolean exact) {
        assertEquals(exact, new Person("1", "bob", "Bob Müller", "bob@example.org", List.of()).isExactly(text));
    }
}
