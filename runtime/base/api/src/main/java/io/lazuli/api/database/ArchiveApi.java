package io.lazuli.api.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Resource;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import java.util.List;

/** The archives of SQL databases, and new databases that are made of them. */
public final class ArchiveApi {

    public static final Endpoint<Search, Archives> LIST = Endpoint.get(
            "/database-archives", Permission.READ, Search.class, Archives.class,
            "Lists the times to which databases can be restored, also deleted ones").on(Target.ANY);

    public static final Endpoint<Restore, Progress> RESTORE = Endpoint.put(
            "/databases/{database}/restore", Permission.OPERATE, Restore.class, Progress.class,
            "Makes this database as another one of its project was at a time; repeat the request while it answers 202")
            .answering(201, 202).on(Target.DATABASE.creating());

    public static final Endpoint<Convert, Progress> CONVERT = Endpoint.put(
            "/databases/{database}/conversion", Permission.OPERATE, Convert.class, Progress.class,
            "Makes this database as a copy of another one of its project, with another locale; repeat the request while it"
                    + " answers 202").answering(201, 202).on(Target.DATABASE.creating());

    public static final Endpoint<DatabaseApi.OfDatabase, Empty> PURGE = Endpoint.delete(
            "/database-archives/{database}", Permission.OWN, DatabaseApi.OfDatabase.class, Empty.class,
            "Erases the archives of the deleted databases that had this name in the request's project")
            .on(Target.CALLS_PROJECT);

    private ArchiveApi() {}

    public record Search(@InQuery(value = "Only the archives of databases with this name", fallback = "") String database) {}

    public record Restore(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery("The name of the original, which may be deleted") @Named(Name.DATABASE) String from,
            @InQuery("Milliseconds since 1970; without it the result is a copy of now") @Range Long toMillis,
            @InQuery("1 to 64 characters that name this restore in each repetition") String requestId) {}

    public record Convert(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery("The name of the original") @Named(Name.DATABASE) String from,
            @InQuery("C.UTF-8, C, or a language such as de-DE") String locale,
            @InQuery("1 to 64 characters that name this copy in each repetition") String requestId) {}

    /**
     * @param step {@code waiting, fetching, replaying, loading, starting} or {@code done}. A failure is an error of the request
     * @param doneBytes of the {@code totalBytes} that are fetched from the archive
     * @param toMillis the time that the new database shows; 0 while that is not known
     */
    public record Progress(String database, String step, long doneBytes, long totalBytes, long toMillis) {

        public static final String DONE = "done";

        public boolean hasEnded() {
            return step.equals(DONE);
        }
    }

    /** Sorted by name. Of one name the live database comes first, and then the one that was deleted last. */
    public record Archives(List<Archive> archives) implements Filtered.WithoutOwners<Archives> {

        @Override
        public Archives visibleIn(View view) {
            return new Archives(archives.stream().filter(each -> view.sees(
                    each.deletedAtMillis() == 0 ? Resource.database(each.database()) : Resource.project(each.project()),
                    each.project())).toList());
        }
    }

    /**
     * @param id of the database
     * @param deletedAtMillis 0 for a live database
     * @param keptUntilMillis when the archive of a deleted database is erased; 0 for a live one
     * @param ranges the oldest first. Between two is a gap. A new database has none until its first base backup has ended
     * @param sizeBytes of its blobs
     * @param testedAtMillis when the last test restore has ended; 0 before the first
     * @param failure why it falls behind, as a sentence; empty if it does not
     * @param testFailure why the last test restore has failed; empty if it has not
     */
    public record Archive(String database, String project, String id, int majorVersion, long deletedAtMillis,
                          long keptUntilMillis, List<Span> ranges, long sizeBytes, long testedAtMillis, String failure,
                          String testFailure) {}

    /** Each time from the first to the last can be restored. */
    public record Span(long fromMillis, long toMillis) {}
}
