package io.lazuli.api.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** The settings, restarts and logs of the servers of databases, and the cloud's list of extensions. */
public final class OptionApi {

    public static final Endpoint<Change, DatabaseApi.Database> SET = Endpoint.put(
            "/databases/{database}/settings", Permission.OWN, Change.class, DatabaseApi.Database.class,
            "Changes settings of a database; its servers restart by themselves for those that need it").on(Target.DATABASE);

    public static final Endpoint<Scratch, DatabaseApi.Database> SCRATCH = Endpoint.put(
            "/databases/{database}/scratch", Permission.OWN, Scratch.class, DatabaseApi.Database.class,
            "Allows scratch databases, or forbids them and drops those that exist").on(Target.DATABASE);

    public static final Endpoint<DatabaseApi.OfDatabase, DatabaseApi.Database> RESTART = Endpoint.post(
            "/databases/{database}/restart", Permission.OPERATE, DatabaseApi.OfDatabase.class, DatabaseApi.Database.class,
            "Begins to restart the servers one by one; that has ended when the database is no longer restarting")
            .answering(202).on(Target.DATABASE);

    public static final Endpoint<Tail, Log> LOG = Endpoint.get(
            "/databases/{database}/log", QueryApi.DATA, Tail.class, Log.class,
            "Shows the end of the log of a server, without the cloud's own statements").revealing(Reveals.DATA)
            .on(Target.DATABASE);

    public static final Endpoint<Empty, Extensions> EXTENSIONS = Endpoint.get(
            "/database-extensions", Permission.READ, Empty.class, Extensions.class,
            "Lists the extensions that owners can create beside those that PostgreSQL trusts").on(Target.ANY);

    public static final Endpoint<OfExtension, Extensions> ALLOW_EXTENSION = Endpoint.put(
            "/database-extensions/{extension}", Permission.OWN, OfExtension.class, Extensions.class,
            "Adds an extension to the list; its script will run as superuser");

    public static final Endpoint<OfExtension, Extensions> FORBID_EXTENSION = Endpoint.delete(
            "/database-extensions/{extension}", Permission.OWN, OfExtension.class, Extensions.class,
            "Takes an extension off the list; databases that have it keep it");

    private OptionApi() {}

    public record Change(@InPath @Named(Name.DATABASE) String database, @InBody Settings settings) {}

    /** @param values by the names of PostgreSQL. An empty value restores the default. The others stay as they are */
    public record Settings(Map<String, String> values) {}

    public record Scratch(@InPath @Named(Name.DATABASE) String database, @InQuery(fallback = "true") Boolean allowed) {}

    public record Tail(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "The node of the copy; by default that of the primary", fallback = "") String node,
            @InQuery(value = "How many entries, within 150,000 characters", fallback = "100") @Range(min = 1, max = 2000)
            Integer entries) {}

    /** @param entries the oldest first. One may have several lines */
    public record Log(String node, List<String> entries) {}

    public record OfExtension(@InPath @Named(Name.EXTENSION) String extension) {}

    /** Sorted by name. */
    public record Extensions(List<Extension> extensions) {}

    /** @param missingOn the storage nodes that answer, have PostgreSQL, and lack it for one of their versions */
    public record Extension(String name, List<String> missingOn) {}
}
