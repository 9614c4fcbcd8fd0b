package io.lazuli.database.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * Pages of a primary that fail their checksum in a base backup. The primary's statistics may not count them, so the copy that
 * finds them leaves a file there. If the primary does not hand over, copies with a bad page are better than none.
 */
final class BadPages {

    /** No base backup copies the content of this folder. */
    static final String REPORTED = "pg_stat_tmp/bad-pages";

    private static final Duration HANDOVER_TIME = Duration.ofMinutes(1);
    /** Base backups copy this. Without it, copies that share a bad page would replace each other without end. */
    private static final String INHERITED = "inherited-bad-pages";

    private BadPages() {}

    static boolean areReported(CopyFiles files) {
        return Files.exists(files.data.resolve(REPORTED));
    }

    static boolean haveCaused(IOException failure) {
        return String.valueOf(failure.getMessage()).contains("checksum error occurred");
    }

    static void report(Source source) throws IOException, InterruptedException {
        source.session().execute("do $$ begin execute format('copy (select) to %L', current_setting('data_directory') || '/"
                + REPORTED + "'); end $$");
    }

    /** Whether a copy must take the source's pages unchecked. It fails while the source may still hand over. */
    static boolean mustBeCopied(Source source) throws IOException, InterruptedException {
        if (source.session().exists("select from pg_stat_file(?, true) where abs(extract(epoch from now() - modification)) < ?",
                REPORTED, HANDOVER_TIME.toSeconds())) {
            throw new IOException("the primary " + source.upstream() + " has damaged pages, so the copy waits for another one");
        }
        return source.session().exists("select from unnest(?::text[]) file, pg_stat_file(file, true) where size is not null",
                List.of(REPORTED, INHERITED));
    }

    static void inherit(CopyFiles files) throws IOException, InterruptedException {
        files.write(files.data.resolve(INHERITED), "");
    }
}
