package io.lazuli.identity.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.identity.directory.Randoms;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Passwords, one-time codes and the slowing of guesses. */
class SecretsTest {

    @Test
    void aHashIsSaltedAndNamesItsCosts() {
        Passwords passwords = new Passwords(new Randoms(new SecureRandom()));
        String hash = passwords.hash("correct horse");
        assertTrue(hash.startsWith("$argon2id$v=19$m=19456,t=2,p=1$"), hash);
        assertNotEquals(hash, passwords.hash("correct horse"));
        assertTrue(passwords.matches("correct horse", Optional.of(hash)));
        assertFalse(passwords.matches("correct horse ", Optional.of(hash)));
        assertFalse(passwords.matches("", Optional.empty()));
    }

    @Test
    void codesAreThoseOfRfc6238AndCountForOneStepAround() {
        String seed = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        assertEquals("081804", Totp.code(seed, 1_111_111_109_000L));
        assertEquals(Optional.of(37_037_036L), Totp.stepOf(seed, "０８１ 804", 1_111_111_139_000L));
        assertEquals(Optional.empty(), Totp.stepOf(seed, "081804", 1_111_111_140_000L));
    }

    @Test
    void somebodyWhoGuessesAllDayGetsAboutThreeHundredTries() {
        Guesses guesses = Guesses.NONE;
        for (long nowMillis = 0; nowMillis < TimeUnit.DAYS.toMillis(1); nowMillis += 500) {
            guesses = guesses.after(nowMillis);
        }
        assertEquals(300, guesses.count(), 5);
        assertEquals(0, guesses.waitMillis(0), "a clock that is set back locks nobody out");
    }
}
