package io.lazuli.database.query;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import com.ongres.scram.common.exception.ScramRuntimeException;
import java.io.IOException;
import java.util.List;

/** Logs in by SCRAM-SHA-256 (RFC 7677), for a password of ASCII and without channel binding. */
final class Scram {

    static final String MECHANISM = "SCRAM-SHA-256";

    /** The library has no limit, so a server could keep the thread busy for many minutes. */
    private static final int MAX_ITERATIONS = 999_999;
    /** A challenge has the nonce, the salt and the iterations. */
    private static final int CHALLENGE_ATTRIBUTES = 3;

    /** Sends a message to the server, and returns its reply. */
    interface RoundTrip {
        String send(String message) throws IOException;
    }

    private Scram() {}

    /** @throws IOException also if a reply is malformed, or the server does not prove that it knows the password */
    static void authenticate(String user, String password, String nonce, RoundTrip first, RoundTrip last) throws IOException {
        try {
            ScramClient client = ScramClient.builder().advertisedMechanisms(List.of(MECHANISM)).username(user)
                    .password(password.toCharArray()).stringPreparation(StringPreparation.NO_PREPARATION)
                    .nonceSupplier(() -> nonce).build();
            String challenge = first.send(client.clientFirstMessage().toString());
            // With assertions on, the library throws an AssertionError for a missing attribute.
            if (challenge.split(",").length != CHALLENGE_ATTRIBUTES) {
                throw new IOException("the server's challenge is not one of " + MECHANISM);
            }
            if (client.serverFirstMessage(challenge).getIterationCount() > MAX_ITERATIONS) {
                throw new IOException("the server asks for more than " + MAX_ITERATIONS + " iterations of " + MECHANISM);
            }
            client.serverFinalMessage(last.send(client.clientFinalMessage().toString()));
        } catch (ScramException | ScramRuntimeException | IllegalArgumentException e) {
            throw new IOException("the login by " + MECHANISM + " has failed: " + e.getMessage(), e);
        }
    }
}
