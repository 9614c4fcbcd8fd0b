package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.StartSettings;
import io.lazuli.kernel.Blocking;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the supervisors running with the current definitions, and completes operations that a crash has interrupted. The
 * catalog alone determines the pending work.
 */
record CatalogReconciler(StoredCatalog catalog, NodeIntentSync nodes, Passwords passwords, BooleanSupplier hasOptions)
        implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CatalogReconciler.class);

    @Override
    public void run() {
        Catalog seen = catalog.read();
        if (seen.entries().isEmpty()) {
            return;
        }
        // A node that is slow to answer must not delay the supervisors.
        CompletionStage<?> searched = catalog.supervisors().get().engines();
        Map<String, DatabaseStatus> statuses = catalog.statuses(seen.entries());
        Set<String> deleted =
                seen.all(Life.DELETED).stream().map(CatalogEntry::id).filter(statuses::containsKey).collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            catalog.change(stored -> stored.without(deleted));
        }
        nodes.followStore(seen, statuses);
        seen.entries().forEach(entry -> entry.logins().forEach(login -> seal(entry, login)));
        seen.all(Life.LIVE).stream().filter(entry -> hasOptions.getAsBoolean() && statuses.containsKey(entry.id()))
                .forEach(entry -> follow(entry, statuses.get(entry.id())));
        Blocking.await(searched);
    }

    private void seal(CatalogEntry entry, String login) {
        List<String> sealed = passwords.resealed(entry, login);
        if (!sealed.equals(entry.passwordsOf(login).sealed())) {
            catalog.change(stored -> stored.resealed(entry, login, sealed));
        }
    }

    private void follow(CatalogEntry seen, DatabaseStatus status) {
        DatabaseOptions next = following(seen.options(), status);
        if (!next.equals(seen.options())) {
            if (!next.settings().equals(seen.options().settings())) {
                LOG.warn("database '{}': {}", seen.name(), next.takenBack());
            }
            catalog.change(stored -> stored.find(seen.id()).isEmpty() ? stored
                    : stored.changed(seen.id(), entry -> entry.with(following(entry.options(), status))));
        }
    }

    /** Records the primary's extensions, and reverts new settings with which a server has failed to start. */
    static DatabaseOptions following(DatabaseOptions options, DatabaseStatus status) {
        DatabaseOptions next = status.facts().areKnown() ? options.withExtensions(status.facts().extensions()) : options;
        StartSettings wanted = StartSettings.of(options);
        for (DatabaseStatus.Copy copy : status.copies()) {
            if (copy.checkup().refuses(wanted) && status.primaryCopy().isPresent() && !status.primaryRunsWith(wanted)) {
                Map<String, String> settings = new TreeMap<>(options.settings());
                settings.keySet().removeAll(wanted.values().keySet());
                settings.putAll(copy.checkup().started().values());
                String refused = new TreeMap<>(wanted.values()).entrySet().stream()
                        .filter(setting -> !settings.entrySet().contains(setting)).map(Object::toString)
                        .collect(Collectors.joining(" and "));
                return next.withSettings(settings, (refused.isEmpty() ? "A reset" : refused) + " was taken back, because the"
                        + " server on " + copy.node() + " has not started with it. "
                        + copy.checkup().refusal().orElseThrow().reason());
            }
        }
        return next;
    }
}
