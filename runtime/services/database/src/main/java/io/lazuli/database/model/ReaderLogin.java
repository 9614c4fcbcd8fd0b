package io.lazuli.database.model;

import io.lazuli.kernel.files.Sha256;
import java.time.Duration;

/** The login of queries and reports, which only the cloud uses. Its name is the same in all databases, so a restore keeps it. */
public final class ReaderLogin {

    public static final String NAME = "lazuli_reader";

    /** The agent of a server ends an older session, whose node may have died. No limit of a query is as long. */
    public static final Duration MAX_SESSION = Duration.ofMinutes(11);

    private ReaderLogin() {}

    /** It follows from that of the superuser, so nobody stores it. */
    public static String password(String adminPassword) {
        return Sha256.of(NAME + adminPassword);
    }
}
