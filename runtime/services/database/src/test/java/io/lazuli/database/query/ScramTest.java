package io.lazuli.database.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScramTest {

    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String SALT = ",s=W22ZaJ0SNY7soEsUEjb6gQ==";
    private static final String CHALLENGE = "r=" + NONCE + SALT + ",i=4096";
    private static final String SIGNATURE = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";

    private final List<String> proofs = new ArrayList<>();

    @Test
    void itAnswersAsTheExampleOfRfc7677() throws IOException {
        logIn(CHALLENGE, SIGNATURE);

        assertEquals(List.of("c=biws,r=" + NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="), proofs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"r=other" + SALT + ",i=4096", "r=" + NONCE + SALT + ",i=1000000", "r=" + NONCE + ",s=?,i=1",
        "r=" + NONCE, ""})
    void itAnswersNoForeignCostlyOrMalformedChallenge(String challenge) {
        assertThrows(IOException.class, () -> logIn(challenge, SIGNATURE));
        assertEquals(List.of(), proofs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v=7rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=", "e=invalid-proof", "e=unheard-of", "v=", ""})
    void itRefusesAServerThatDoesNotProveThePassword(String reply) {
        assertThrows(IOException.class, () -> logIn(CHALLENGE, reply));
    }

    private void logIn(String challenge, String lastReply) throws IOException {
        Scram.authenticate("user", "pencil", "rOprNGfwEbeRWgbNEkqO", first -> challenge, proof -> {
            proofs.add(proof);
            return lastReply;
        });
    }
}
