package io.lazuli.api.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Resource;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** SQL databases, their copies and their passwords. */
public final class DatabaseApi {

    public static final Endpoint<Empty, Databases> LIST = Endpoint.get(
            "/databases", Permission.READ, Empty.class, Databases.class, "Lists SQL databases in the order of their names")
            .on(Target.ANY);

    public static final Endpoint<OfDatabase, Database> SHOW = Endpoint.get(
            "/databases/{database}", Permission.READ, OfDatabase.class, Database.class, "Shows a database and its copies")
            .on(Target.DATABASE);

    public static final Endpoint<Create, Database> CREATE = Endpoint.put(
            "/databases/{database}", Permission.OPERATE, Create.class, Database.class,
            "Creates a database in the request's project; 202 if it does not serve yet")
            .answering(201, 202).on(Target.DATABASE.creating());

    public static final Endpoint<Delete, Empty> DELETE = Endpoint.delete(
            "/databases/{database}", Permission.OWN, Delete.class, Empty.class,
            "Deletes a database that no deployment names, and then erases its copies").answering(202).on(Target.DATABASE);

    public static final Endpoint<OfDatabase, Login> PASSWORD = Endpoint.get(
            "/databases/{database}/password", Permission.OWN, OfDatabase.class, Login.class,
            "Shows the current login, its password and the URLs with both").revealing(Reveals.SECRETS).on(Target.DATABASE);

    public static final Endpoint<Roll, Rolled> ROLL = Endpoint.post(
            "/databases/{database}/password/roll", Permission.OWN, Roll.class, Rolled.class,
            "Gives the other login a new password, and makes it the current one").on(Target.DATABASE);

    public static final Endpoint<SwitchOver, Database> SWITCH_OVER = Endpoint.post(
            "/databases/{database}/switchover", Permission.OPERATE, SwitchOver.class, Database.class,
            "Begins to make a standby the primary; that has ended when the database serves in a later epoch")
            .answering(202).on(Target.DATABASE);

    public static final Endpoint<Promote, Database> PROMOTE = Endpoint.post(
            "/databases/{database}/promote", Permission.OWN, Promote.class, Database.class,
            "Lets a database that waits for its copies go on without them").answering(202).on(Target.DATABASE);

    private DatabaseApi() {}

    public record OfDatabase(@InPath @Named(Name.DATABASE) String database) {}

    public record Create(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "Up to 64 characters; a repetition with the same ones is no conflict", fallback = "")
            String requestId,
            @InQuery("The major version of PostgreSQL; by default the newest that enough nodes have")
            @Range(min = 1) Integer version,
            @InQuery("C.UTF-8 by default, which knows all letters and sorts by code point; C, or a language such as de-DE")
            String locale) {}

    public record Delete(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "If it is given, a database with another id is not deleted", fallback = "") String id) {}

    public record Roll(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "The passwordVersion to replace, so that a repetition does not roll again; 0 for the current one",
                    fallback = "0") @Range Integer from) {}

    public record SwitchOver(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "The node of the next primary; by default that of the best standby", fallback = "") String to) {}

    public record Promote(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "Must be true: acknowledged commits may be lost", fallback = "false") Boolean acceptLoss) {}

    public record Databases(List<Database> databases) implements Filtered.WithoutOwners<Databases> {

        @Override
        public Databases visibleIn(View view) {
            return new Databases(
                    databases.stream().filter(each -> view.sees(Resource.database(each.name()), each.project())).toList());
        }
    }

    /**
     * @param state {@code creating, ready, degraded, changing, waiting}; {@code unknown} if its supervisor has not answered
     * @param primary the node of the present or last primary; empty if there is none
     * @param room on its disks: {@code ample}, {@code low}, {@code full} or {@code unknown}
     * @param sizeBytes of its primary, else of its largest copy
     * @param connections to all its copies
     * @param user the current login
     * @param problems a sentence each
     * @param locale {@code C}, {@code C.UTF-8} or the tag of a language
     * @param scratch whether its owner can create scratch databases
     * @param settings those that differ from the nodes' own
     * @param restarting whether a server that runs has yet to restart
     * @param extensions those that it has
     * @param notes what its owner should know, although nothing fails; a sentence each
     */
    public record Database(
            String name, String project, String id, int majorVersion, long createdAtMillis, String state, String primary,
            long epoch, long failovers, int wantedCopies, String room, long sizeBytes, int connections, String user,
            int passwordVersion, Address address, List<Copy> copies, List<String> problems, String locale,
            List<LoginApi.ExtraLogin> logins, boolean scratch, Map<String, String> settings, boolean restarting,
            List<String> extensions, List<String> notes) {

        public static final String UNKNOWN = "unknown";

        public boolean serves() {
            return state.equals("ready") || state.equals("degraded");
        }
    }

    /**
     * @param role {@code primary, standby, starting, copying, rewinding, failed, away}
     * @param lagBytes of WAL that it has not replayed; -1 if that is unknown
     * @param pid of its postmaster; 0 if none runs, so also {@code port}
     * @param drained whether its node is drained or being removed
     * @param version of its server, such as {@code 15.4}; empty while that is not known
     * @param sandboxed whether its server is known to run in a sandbox
     */
    public record Copy(
            String node, String role, boolean votes, long lagBytes, long sizeBytes, int connections, long pid, int port,
            boolean drained, String version, boolean sandboxed) {}

    /**
     * Where the caller reaches all databases.
     *
     * @param host as in a URL: an IPv6 address has brackets
     * @param readPort leads to a standby
     * @param tls {@code off}, {@code optional} or {@code required}
     * @param publicHost leads to the cloud's virtual address, and needs DNS; null if there is none
     */
    public record Address(String host, int port, int readPort, String tls, @Omittable String publicHost) {

        /** The address that people are given. */
        public Address forPeople() {
            return publicHost == null ? this : new Address(publicHost, port, readPort, tls, null);
        }

        /** The same with the port for reading. */
        public Address forReading() {
            return new Address(host, readPort, readPort, tls, publicHost);
        }

        /** Names and passwords need no escapes. An empty password is left out. */
        public String url(String database, String user, String password) {
            return "postgresql://" + user + (password.isEmpty() ? "" : ":" + password) + "@" + host + ":" + port + "/" + database
                    + (requiresTls() ? "?sslmode=require" : "");
        }

        public String jdbcUrl(String database, String user, String password) {
            return "jdbc:postgresql://" + host + ":" + port + "/" + database + "?user=" + user
                    + (password.isEmpty() ? "" : "&password=" + password) + (requiresTls() ? "&sslmode=require" : "");
        }

        public boolean requiresTls() {
            return tls.equals("required");
        }
    }

    /** The last three are the URLs with the public host, and null without one. */
    public record Login(
            String database, String user, String password, int passwordVersion, Address address, String url, String jdbcUrl,
            String readUrl, @Omittable String publicUrl, @Omittable String publicJdbcUrl, @Omittable String publicReadUrl) {

        public static Login of(String database, String user, String password, int passwordVersion, Address address) {
            Optional<Address> named = Optional.of(address.forPeople()).filter(any -> address.publicHost() != null);
            return new Login(database, user, password, passwordVersion, address, address.url(database, user, password),
                    address.jdbcUrl(database, user, password), address.forReading().url(database, user, password),
                    named.map(one -> one.url(database, user, password)).orElse(null),
                    named.map(one -> one.jdbcUrl(database, user, password)).orElse(null),
                    named.map(one -> one.forReading().url(database, user, password)).orElse(null));
        }

        /** The same with the URLs that people are given. */
        public Login forPeople() {
            return publicUrl == null ? this : of(database, user, password, passwordVersion, address.forPeople());
        }

        /** Without the password. */
        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    /**
     * @param formerUser its password stays valid until the next roll
     * @param deployments a sentence for each that does not have the new password yet
     */
    public record Rolled(String database, String user, String formerUser, int passwordVersion, List<String> deployments) {}
}
