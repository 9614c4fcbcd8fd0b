package io.lazuli.identity.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PasswordTextTest {

    @Test
    void onlyTheLettersOfAPasswordCountAndAllOfThemDo() {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            String password = PasswordText.generate(random);
            assertTrue(password.matches("([a-z&&[^ilo]]{4}-){4}[a-z&&[^ilo]]{4}"), password);
            Optional<String> letters = Optional.of(password.replace("-", ""));
            assertEquals(letters, PasswordText.lettersOf(password));
            assertEquals(letters, PasswordText.lettersOf(password.toUpperCase(Locale.ROOT).replace('-', '–') + " "));
            assertEquals(Optional.empty(), PasswordText.lettersOf(password.substring(1)));
            assertEquals(Optional.empty(), PasswordText.lettersOf(password + (char) ('0' + random.nextInt(70))));
        }
    }
}
