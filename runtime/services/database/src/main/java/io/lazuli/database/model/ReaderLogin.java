package io.lazuli.database.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;

/** The login of queries and reports, which only the cloud uses. Its name is the same in all databases, so a restore keeps it. */
public final class ReaderLogin {

    public static final String NAME = "lazuli_reader";

    /** The agent of a server ends an older session, whose node may have died. No limit of a query is as long. */
    public static final Duration MAX_SESSION = Duration.ofMinutes(11);

    private ReaderLogin() {}

    /** It follows from that of the superuser, so nobody stores it. */
    public static String password(String adminPassword) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest((NAME + adminPassword).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
