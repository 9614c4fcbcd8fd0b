package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Keeps a build from being in vain because its deploy is refused. */
final class BuildGuard {

    private static final Duration MAX_UPDATE_WAIT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final String PAUSED = "paused";

    private BuildGuard() {}

    /** Refuses before the build what the cloud would refuse after it. */
    static void check(AdminClient admin, Console console, String name, boolean staged, Overrides given) {
        Optional<UpdateApi.History> history = history(admin, name);
        if (staged && history.isEmpty()) {
            throw new CliException("there is no deployment '" + name + "' to stage a version of; deploy it without --staged");
        }
        if (!staged && history.filter(all -> all.staged() != null && all.versions().stream()
                .max(Comparator.comparingInt(UpdateApi.Version::version)).orElseThrow().cause().equals("stage")).isPresent()) {
            throw new CliException("a version of '" + name + "' is staged; add --staged to replace it, or run 'lazuli swap "
                    + name + "' or 'lazuli swap " + name + " --discard' first");
        }
        // A deploy may replace one that cannot be undone.
        if (history.map(UpdateApi.History::update).filter(update -> update.stage().equals(PAUSED)).isPresent()) {
            console.note("lazuli: warning: an update of '" + name + "' is paused, so the cloud may refuse the build's result; "
                    + "'lazuli resume " + name + "' goes on with it, and 'lazuli rollback " + name + "' cancels it");
        }
        if (!given.secrets().isEmpty()) {
            checkSecrets(Lookup.find(admin, DeploymentApi.SHOW, new OfDeployment(name))
                    .map(live -> admin.inProject(Optional.of(live.projectOrDefault()))).orElse(admin), given.secrets());
        }
    }

    private static void checkSecrets(AdminClient inProject, List<String> assignments) {
        SecretApi.Secrets stored;
        try {
            stored = inProject.call(SecretApi.LIST);
        } catch (AdminException mayNotList) {
            return;
        }
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            // The name is not repeated, because it may be a value by mistake.
            if (stored.secrets().stream().noneMatch(secret -> secret.name().equals(parts[1]))) {
                throw new CliException("project '" + stored.project() + "' lacks the secret that --secret names for "
                        + parts[0].replace("*.", "") + "; store it with 'lazuli secret set NAME'");
            }
        }
    }

    /** The result of an earlier build may still be rolling out. After the longest wait the cloud explains the conflict. */
    static void awaitUpdate(AdminClient admin, Console console, String name) {
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < MAX_UPDATE_WAIT.toNanos() && history(admin, name).map(UpdateApi.History::update)
                .filter(update -> !update.stage().equals(PAUSED)).isPresent()) {
            console.progress("waiting for the update of " + name + " that is under way");
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private static Optional<UpdateApi.History> history(AdminClient admin, String name) {
        return Lookup.find(admin, UpdateApi.HISTORY, new OfDeployment(name));
    }
}
