package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.service.databases.DatabaseBindings.Database;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which databases a deployment has, and when it takes their new passwords. Pure. In all methods {@code own} has the databases of
 * the deployment's project as they are now.
 */
final class DatabasePins {

    private DatabasePins() {}

    /** Those that the project lacks stay as they are. */
    static List<DatabaseRef> newest(List<DatabaseRef> named, List<Database> own) {
        return named.stream().map(ref -> own.stream().filter(database -> database.name().equals(ref.name())).findAny()
                .map(found -> new DatabaseRef(found.name(), found.id(), found.passwordVersion(), ref.alias())).orElse(ref))
                .toList();
    }

    private static List<String> missing(List<DatabaseRef> named, List<Database> own) {
        return named.stream().map(DatabaseRef::name).filter(name -> own.stream().map(Database::name).noneMatch(name::equals))
                .distinct().toList();
    }

    /** The missing ones that may be created. A binding or a login leads to what exists, so it is mistyped if that does not. */
    static List<String> toCreate(List<DatabaseRef> named, List<Database> own, String project) {
        List<String> wanted = missing(named.stream().filter(ref -> !ref.isBound()).toList(), own);
        requireAll(named.stream().filter(ref -> !wanted.contains(ref.name())).toList(), own, project, false);
        return wanted;
    }

    /** Of the live or unreleased version, of the staged one and of an update. */
    static List<DatabaseRef> named(DeploymentState state) {
        return Stream.concat(state.allVersions(), state.versions().unreleased().stream())
                .flatMap(version -> version.databases().stream()).distinct().toList();
    }

    /**
     * The message is the same whether or not another project has the name.
     *
     * @param deploying whether the command knows {@code --create-databases}
     */
    static void requireAll(List<DatabaseRef> named, List<Database> own, String project, boolean deploying) {
        List<String> databases = own.stream().map(found -> DatabaseRef.unpinned(found.name()).database()).distinct().toList();
        missing(named, own).stream().findFirst().map(DatabaseRef::unpinned).ifPresent(lacking -> {
            String name = lacking.database();
            String addLogin = "'lazuli database login add " + name + " " + lacking.login() + " --access read|write|granted'";
            if (databases.contains(name)) {
                throw new FabricException(FabricErrorCode.DATABASE_NOT_FOUND, "database '" + name + "' has no login '"
                        + lacking.login() + "'; make it with " + addLogin + Spelling.hint(Spelling.nearest(lacking.name(),
                                own.stream().map(Database::name).filter(other -> other.startsWith(name + ".")).toList())));
            }
            boolean creatable = deploying && named.stream().anyMatch(ref -> ref.name().equals(name) && !ref.isBound());
            throw new FabricException(FabricErrorCode.DATABASE_NOT_FOUND, "project '" + project + "' has no database '" + name
                    + "'; make it with 'lazuli database create " + name + " --project " + project + "'"
                    + (lacking.hasLogin() ? " and " + addLogin : creatable ? ", or add --create-databases" : "")
                    + Spelling.hint(Spelling.nearest(name, databases)));
        });
    }

    /**
     * For a caller who operates only the deployment. Its package could otherwise name any database or login of the project. What
     * a swap has left staged does not give back a login that the live version has lost.
     */
    static void requireInUse(DeploymentState state, List<DatabaseRef> next, String project) {
        List<DatabaseRef> live = state.latest().databases();
        List<String> restricted = live.stream().filter(DatabaseRef::hasLogin).map(DatabaseRef::database).toList();
        List<String> inUse = Stream.concat(live.stream(), named(state).stream().filter(ref -> !restricted.contains(ref.name())))
                .map(DatabaseRef::name).toList();
        next.stream().filter(ref -> !inUse.contains(ref.name())).findFirst().ifPresent(ref -> {
            throw new FabricException(FabricErrorCode.FORBIDDEN, "'" + state.name() + "' does not use "
                    + described(ref, restricted.contains(ref.name()))
                    + " now; giving it that needs the role operator on project/" + project);
        });
    }

    /**
     * The bindings by which each name keeps its login where the next version would get the owner's, as after a rollback or with
     * another database. Only {@code --database NAME=NAME} gives up a login.
     *
     * @param asked what the request itself sets
     */
    static Overrides keepingLogins(List<DatabaseRef> live, List<DatabaseRef> next, Overrides asked) {
        Map<String, String> keys = asked.keys().getOrDefault(Overrides.ALL_ROLES, Map.of());
        Map<String, String> bindings = new HashMap<>();
        for (DatabaseRef ref : next) {
            String key = DatabaseRef.BINDING + ref.knownAs();
            if (!ref.knownAs().equals(keys.get(key))) {
                live.stream().filter(before -> yieldsToOwner(before, ref))
                        .forEach(before -> bindings.put(key, before.boundTo(ref.name()).name()));
            }
        }
        return Overrides.ofKeys(Map.of(Overrides.ALL_ROLES, bindings));
    }

    /** A sentence for each name that a swap takes from its login to the owner's. */
    static List<String> loginsLostBySwap(List<DatabaseRef> live, List<DatabaseRef> staged) {
        return staged.stream().flatMap(ref -> live.stream().filter(before -> yieldsToOwner(before, ref))
                .map(before -> leadsTo(ref, true) + " now, and no longer to '" + before.name() + "'")).toList();
    }

    private static boolean yieldsToOwner(DatabaseRef before, DatabaseRef next) {
        return before.knownAs().equals(next.knownAs()) && before.hasLogin() && !next.hasLogin();
    }

    private static String leadsTo(DatabaseRef ref, boolean stressOwner) {
        return "the name '" + ref.knownAs() + "' leads to " + described(ref, stressOwner);
    }

    private static String described(DatabaseRef ref, boolean stressOwner) {
        return (ref.hasLogin() ? "the login '" + ref.login() + "' of " : stressOwner ? "the owner's login of " : "")
                + "the database '" + ref.database() + "'";
    }

    /** Empty if an update is due. As with secrets, the history is the only memory, and a failure makes no loop. */
    static Optional<Roll> standing(DeploymentState state, List<Database> own) {
        Optional<Version> coming = state.update()
                .filter(update -> update.stage() != UpdateStage.REVERTING && update.cause() != HistoryEntry.Cause.STAGE)
                .map(Update::target);
        if (state.phase() != DeploymentState.Phase.ACTIVE || !isBehind(coming.orElseGet(state::current), own)) {
            return Optional.of(coming.filter(target -> isBehind(state.current(), own))
                    .map(target -> new Roll(Roll.State.UPDATING, target.number(), ""))
                    .orElseGet(() -> new Roll(Roll.State.CURRENT, 0, "")));
        }
        String attempt = attempt(state, own);
        return state.update()
                .map(update ->
                        new Roll(Roll.State.WAITING, 0, "its update to version " + update.target().number() + " has not ended"))
                .or(() -> state.versions().history().stream()
                        .filter(entry -> !state.stopped() && !entry.wasLive())
                        .filter(entry -> entry.requestIds().getFirst().startsWith(attempt)).findAny()
                        .map(tried -> new Roll(Roll.State.HELD, 0, "its version " + tried.version()
                                + (tried.outcome() == HistoryEntry.Outcome.FAILED ? " has failed" : " was taken back")
                                + "; 'lazuli restart " + state.name() + "' tries again")));
    }

    static boolean isBehind(Version version, List<Database> own) {
        return !newest(version.databases(), own).equals(version.databases());
    }

    /** Two nodes that see the same state send the same request. */
    static String requestId(DeploymentState state, List<Database> own) {
        return attempt(state, own) + state.revision();
    }

    private static String attempt(DeploymentState state, List<Database> own) {
        return HistoryEntry.FOR_PASSWORDS + newest(state.current().databases(), own).stream()
                .map(ref -> ref.id() + "@" + ref.passwordVersion() + ":").collect(Collectors.joining());
    }

    /**
     * Sentences on the names that do not lead where a person may think: a binding that is carried over or that a swap would make
     * live, and one that the next version loses.
     */
    static List<String> surprises(DeploymentState state, HistoryEntry.Cause cause, DeployablePackage next) {
        Map<String, String> byHand = next.overrides().keys().getOrDefault(Overrides.ALL_ROLES, Map.of());
        List<String> sentences = new ArrayList<>();
        for (DatabaseRef ref : next.databases()) {
            Predicate<DatabaseRef> elsewhere = other -> other.knownAs().equals(ref.knownAs()) && !other.name().equals(ref.name());
            Optional<DatabaseRef> live = state.current().databases().stream().filter(elsewhere).findAny();
            Optional<DatabaseRef> staged = named(state).stream().filter(elsewhere).findAny();
            String lead = leadsTo(ref, staged.filter(DatabaseRef::hasLogin).isPresent());
            if (cause == HistoryEntry.Cause.STAGE && live.isPresent()) {
                sentences.add(lead + " in the staged version; a swap takes production from '" + live.get().name() + "' to that");
            } else if (cause == HistoryEntry.Cause.STAGE && staged.isPresent()) {
                sentences.add(lead + " as in production, and no longer to '" + staged.get().name() + "'");
            } else if (live.isPresent()) {
                sentences.add(lead + " now, and no longer to '" + live.get().name() + "'");
            } else if (byHand.containsKey(DatabaseRef.BINDING + ref.knownAs()) && state.phase() == DeploymentState.Phase.ACTIVE) {
                sentences.add(lead + "; --database " + ref.alias() + "=" + ref.alias() + " takes that back");
            }
        }
        return sentences;
    }

    /** A sentence for each setting that leads a role to another server. A {@code .env} file often has one. */
    static List<String> hiddenAddresses(List<RoleSpec> roles) {
        return roles.stream().filter(role -> !role.options().databases().isEmpty()).flatMap(role -> role.settingNames().stream())
                .filter(name -> DatabaseVariables.ADDRESSES.contains(DatabaseVariables.replacedBy(name))).distinct().sorted()
                .map(name -> "the setting " + name + " takes the place of the one that leads to the database '"
                        + RoleSpec.databasesOf(roles).getFirst().database() + "'").toList();
    }
}
