package io.lazuli.database.engine;

import io.lazuli.database.model.ReaderLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.postgresql.util.PasswordUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a server does about the {@link ReaderLogin}. The role has no grant on any object, so no dump names it. */
final class Readers {

    /** For a row of {@code pg_stat_activity}. */
    static final String IS_READER = "usename = '" + ReaderLogin.NAME + "'";

    private static final Logger LOG = LoggerFactory.getLogger(Readers.class);

    /** Of all nodes together. They count as connections of users. */
    private static final int MAX_CONNECTIONS = 16;

    /** Only a superuser can lift it. */
    private static final String MAX_TEMP_FILES = "1GB";

    /** The password has too many bits to be guessed, and each query logs in anew. */
    private static final int SCRAM_ITERATIONS = 1;

    private Readers() {}

    /** It writes only if the password differs, as it does in a restored database. */
    static void apply(AdminSession session, String adminPassword) throws IOException, InterruptedException {
        String name = ReaderLogin.NAME;
        String verifier = PasswordUtil.encodeScramSha256(
                ReaderLogin.password(adminPassword).toCharArray(), SCRAM_ITERATIONS, name.getBytes(StandardCharsets.UTF_8));
        if (session.exists("select from pg_shadow where usename = ? and passwd = ?", name, verifier)) {
            return;
        }
        // Without BYPASSRLS a report would silently lack the rows that no policy opens to this role.
        session.execute((Accounts.hasRole(session, name) ? "" : "create role " + name + " in role pg_read_all_data; ")
                + "alter role " + name + " login bypassrls connection limit " + MAX_CONNECTIONS + " password '" + verifier + "';"
                + " alter role " + name + " set temp_file_limit = '" + MAX_TEMP_FILES + "'");
    }

    /**
     * Ends those that are too old, and those that have begun to write. While the replay waits for a session it ends all, because
     * the server does not tell for which. The server's own limit on that wait is long, and applies to the sessions of users too.
     */
    static void endUnwanted(AdminSession session) throws IOException, InterruptedException {
        int ended = session.endUserSessions(IS_READER + """
                 and (backend_start < now() - ? * interval '1 s' or backend_xid is not null
                      or exists (select from pg_stat_activity where backend_type = 'startup'
                                 and (wait_event_type in ('Lock', 'BufferPin') or wait_event like 'RecoveryConflict%')))""",
                ReaderLogin.MAX_SESSION.toSeconds());
        if (ended > 0) {
            LOG.debug("{} queries are ended", ended);
        }
    }
}
