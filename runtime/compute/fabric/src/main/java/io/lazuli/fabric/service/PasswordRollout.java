package io.lazuli.fabric.service;

import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Samples;
import io.lazuli.service.databases.DatabaseBindings;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls new database passwords out to the deployments whose update a request could not start. The databases and deployments
 * alone determine the pending work, so a crash loses nothing. It runs on one thread.
 */
final class PasswordRollout implements Runnable {

    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(PasswordRollout.class);

    private final DatabaseDeployments deployments;
    /** The rollouts that wait or are held, by deployment. The metrics read it on another thread. */
    private volatile Map<String, Roll> outdated = Map.of();

    PasswordRollout(DatabaseDeployments deployments) {
        this.deployments = deployments;
    }

    @Override
    public void run() {
        Set<String> projects = Blocking.await(deployments.bindings().list()).stream()
                .map(DatabaseBindings.Database::project).collect(Collectors.toSet());
        Map<String, Roll> rolls = new TreeMap<>(projects.isEmpty() ? Map.of() : deployments.followIn(projects));
        rolls.values().removeIf(roll -> roll.state() != Roll.State.WAITING && roll.state() != Roll.State.HELD);
        rolls.forEach((name, roll) -> {
            if (!roll.equals(outdated.get(name))) {
                LOG.info("deployment '{}' may lack the new password of a database: {}", name, roll.reason());
            }
        });
        outdated = rolls;
    }

    /** Clears the metrics, because another node has taken over the work. */
    void resign() {
        outdated = Map.of();
    }

    void sample(Samples samples) {
        outdated.keySet().forEach(name -> samples.flag("lazuli.database.password.outdated",
                "A deployment lacks the new password of a database, and no update brings it", true, "deployment", name));
    }
}
