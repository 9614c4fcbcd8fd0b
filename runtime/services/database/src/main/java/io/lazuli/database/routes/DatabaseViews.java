package io.lazuli.database.routes;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.LoginApi;
import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.StartSettings;
import io.lazuli.database.routes.DatabaseOperations.Seen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Databases as the API shows them. Pure. */
final class DatabaseViews {

    private DatabaseViews() {}

    static DatabaseApi.Database shown(Seen seen, DatabaseApi.Address address) {
        Definition definition = seen.entry().definition();
        int version = seen.entry().passwordVersion();
        Optional<DatabaseStatus> status = seen.status();
        DatabaseOptions options = definition.options();
        ServerFacts facts = status.map(DatabaseStatus::facts).orElse(ServerFacts.NONE);
        List<DatabaseStatus.Copy> copies = status.map(DatabaseStatus::copies).orElse(List.of());
        long sizeBytes = copies.stream().filter(copy -> copy.role() == DatabaseStatus.Role.PRIMARY).findAny()
                .or(() -> copies.stream().max(Comparator.comparingLong(DatabaseStatus.Copy::sizeBytes)))
                .map(DatabaseStatus.Copy::sizeBytes).orElse(0L);
        return new DatabaseApi.Database(
                definition.name(), definition.project(), definition.id(), definition.majorVersion(), seen.entry().createdMillis(),
                status.map(known -> ApiJson.word(known.health())).orElse(DatabaseApi.Database.UNKNOWN),
                status.map(DatabaseStatus::primary).orElse(""), status.map(DatabaseStatus::epoch).orElse(0L),
                status.map(DatabaseStatus::failovers).orElse(0L), status.map(DatabaseStatus::wantedCopies).orElse(0),
                status.map(known -> ApiJson.word(known.room())).orElse(DatabaseApi.Database.UNKNOWN),
                sizeBytes, copies.stream().mapToInt(DatabaseStatus.Copy::connections).sum(),
                Definition.login(definition.name(), Definition.loginIndex(version)), version, address,
                copies.stream().map(copy -> shown(copy, definition.nodes())).toList(),
                status.map(DatabaseStatus::problems).orElse(List.of("Its supervisor does not answer. It may still serve.")),
                options.locale(), logins(seen.entry()), options.scratch(), options.settings(),
                status.filter(known -> isRestarting(known, StartSettings.of(options))).isPresent(),
                facts.areKnown() ? facts.extensions() : options.extensions(), notes(definition, facts));
    }

    private static boolean isRestarting(DatabaseStatus status, StartSettings wanted) {
        return status.copies().stream().anyMatch(copy -> copy.role() != DatabaseStatus.Role.AWAY
                && copy.role() != DatabaseStatus.Role.FAILED && !copy.checkup().started().equals(wanted)
                && !(copy.checkup().refuses(wanted) && status.primaryRunsWith(wanted)));
    }

    private static List<LoginApi.ExtraLogin> logins(Databases.Entry entry) {
        String database = entry.definition().name();
        return entry.definition().options().logins().stream().map(login -> {
            int version = entry.extraPasswordVersions().get(login.name());
            return new LoginApi.ExtraLogin(login.name(), ApiJson.word(login.access()), ExtraLogin.role(database, login.name()),
                    Definition.login(database, login.name(), Definition.loginIndex(version)), version);
        }).toList();
    }

    private static List<String> notes(Definition definition, ServerFacts facts) {
        List<String> notes = new ArrayList<>();
        if (definition.options().locale().equals(DatabaseLocale.C)) {
            notes.add("The locale C knows no letters beyond ASCII: ILIKE, lower, citext, pg_trgm, full-text search and regular"
                    + " expressions miss them. 'lazuli database copy " + definition.name() + " --as NEW --locale "
                    + DatabaseLocale.UNICODE + "' makes a database that knows them.");
        }
        facts.weakCommits().forEach(statement -> notes.add("Commits wait for no standby, and a failover or a crash can lose them,"
                + " because of " + statement + ". RESET synchronous_commit in its place ends that."));
        if (!facts.waysAroundPolicies().isEmpty()) {
            notes.add("Its logins get round row-level security through " + String.join(", ", facts.waysAroundPolicies())
                    + ". Give a view security_invoker and a partition policies of its own, or revoke them from the logins.");
        }
        if (!definition.options().takenBack().isEmpty()) {
            notes.add(definition.options().takenBack());
        }
        return notes;
    }

    private static DatabaseApi.Copy shown(DatabaseStatus.Copy copy, Definition.NodeOrders nodes) {
        return new DatabaseApi.Copy(copy.node(), ApiJson.word(copy.role()), copy.votes(), copy.lagBytes(), copy.sizeBytes(),
                copy.connections(), copy.pid(), copy.port(),
                nodes.drained().contains(copy.node()) || nodes.retired().contains(copy.node()),
                copy.checkup().facts().version(), copy.checkup().facts().sandboxed());
    }
}
