package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.StoredJson;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A primary keeps the options of its database in the comment of {@code template1}. So an archive has those of each time, also
 * of a deleted database, and a restore brings back the logins whose roles it brings back.
 */
final class RecordedOptions {

    /** A statement for a single-user server, whose output has the comment. */
    static final String PRINT = "select shobj_description(oid, 'pg_database') from pg_database where datname = 'template1'\n";

    private static final String LABEL = "Options of Lazuli: ";
    private static final Pattern PRINTED = Pattern.compile("= \"" + LABEL + "(\\{.*})\"");

    private RecordedOptions() {}

    /** It writes only what differs, and nothing for a database that has never had options. */
    static void write(AdminSession session, DatabaseOptions options) throws IOException, InterruptedException {
        String present = session.texts("select coalesce((" + PRINT + "), '')").getFirst();
        String wanted = LABEL + StoredJson.write(options.inheritable());
        if (!present.equals(wanted) && (present.startsWith(LABEL) || !options.inheritable().equals(DatabaseOptions.NONE))) {
            session.execute("comment on database template1 is " + AdminSession.literal(wanted));
        }
    }

    /** @param output of {@link #PRINT} */
    static DatabaseOptions read(List<String> output) {
        return output.stream().map(PRINTED::matcher).filter(Matcher::find).findFirst()
                .map(found -> StoredJson.read(found.group(1), DatabaseOptions.class)).orElse(DatabaseOptions.NONE);
    }
}
