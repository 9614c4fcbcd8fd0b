package io.lazuli.database.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ScramTest {

    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final Scram SCRAM = new Scram("user", "pencil", "rOprNGfwEbeRWgbNEkqO");

    @Test
    void itAnswersAsTheExampleOfRfc7677() throws IOException {
        assertEquals(new Scram.Proof("c=biws,r=" + NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
                        "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="),
                SCRAM.prove("r=" + NONCE + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096"));
    }

    @Test
    void itAnswersNoChallengeOfAnotherExchange() {
        assertThrows(IOException.class, () -> SCRAM.prove("r=other,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096"));
    }
}
