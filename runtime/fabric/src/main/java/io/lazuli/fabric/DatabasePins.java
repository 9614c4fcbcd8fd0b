package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.host.DatabaseRef;
import io.lazuli.host.DatabaseVariables;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.service.databases.DatabaseBindings.Database;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

    /** The missing ones that may be created. A binding leads to data that exist, so its name is mistyped if they do not. */
    static List<String> toCreate(List<DatabaseRef> named, List<Database> own, String project) {
        List<String> wanted = missing(named.stream().filter(ref -> !ref.isBound()).toList(), own);
        requireAll(named.stream().filter(ref -> !wanted.contains(ref.name())).toList(), own, project, false);
        return wanted;
    }

    /** Of the live version, of the staged one and of an update. */
    static List<DatabaseRef> named(DeploymentState state) {
        return state.allVersions().flatMap(version -> version.databases().stream()).distinct().toList();
    }

    /**
     * The message is the same whether or not another project has the name.
     *
     * @param deploying whether the command knows {@code --create-databases}
     */
    static void requireAll(List<DatabaseRef> named, List<Database> own, String project, boolean deploying) {
        missing(named, own).stream().findFirst().ifPresent(name -> {
            boolean creatable = deploying && named.stream().anyMatch(ref -> ref.name().equals(name) && !ref.isBound());
            throw new FabricException(FabricErrorCode.DATABASE_NOT_FOUND, "project '" + project + "' has no database '" + name
                    + "'; make it with 'lazuli database create " + name + " --project " + project + "'"
                    + (creatable ? ", or add --create-databases" : "")
                    + Spelling.hint(Spelling.nearest(name, own.stream().map(Database::name).toList())));
        });
    }

    /** For a caller who operates only the deployment. Its package could otherwise name any database of the project. */
    static void requireInUse(DeploymentState state, List<DatabaseRef> next, String project) {
        List<String> inUse = named(state).stream().map(DatabaseRef::name).toList();
        next.stream().map(DatabaseRef::name).filter(name -> !inUse.contains(name)).findFirst().ifPresent(name -> {
            throw new FabricException(FabricErrorCode.FORBIDDEN, "'" + state.name() + "' does not use the database '" + name
                    + "' now; giving it that needs the role operator on project/" + project);
        });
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
    static List<String> surprises(DeploymentState state, HistoryEntry.Cause cause, List<DatabaseRef> next) {
        List<String> sentences = new ArrayList<>();
        for (DatabaseRef ref : next) {
            String lead = "the name '" + ref.knownAs() + "' leads to the database '" + ref.name() + "'";
            Predicate<DatabaseRef> elsewhere = other -> other.knownAs().equals(ref.knownAs()) && !other.name().equals(ref.name());
            Optional<DatabaseRef> live = state.current().databases().stream().filter(elsewhere).findAny();
            Optional<DatabaseRef> staged = named(state).stream().filter(elsewhere).findAny();
            if (cause == HistoryEntry.Cause.STAGE && live.isPresent()) {
                sentences.add(lead + " in the staged version; a swap takes production from '" + live.get().name() + "' to that");
            } else if (cause == HistoryEntry.Cause.STAGE && staged.isPresent()) {
                sentences.add(lead + " as in production, and no longer to '" + staged.get().name() + "'");
            } else if (live.isPresent()) {
                sentences.add(lead + " now, and no longer to '" + live.get().name() + "'");
            } else if (ref.isBound() && state.phase() == DeploymentState.Phase.ACTIVE) {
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
                        + RoleSpec.databasesOf(roles).getFirst().name() + "'").toList();
    }
}
