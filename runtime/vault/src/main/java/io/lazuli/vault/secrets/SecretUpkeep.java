package io.lazuli.vault.secrets;

import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.kernel.Blocking;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins the updates that a request could not begin, and seals what was stored in clear. What is due follows from the secrets and
 * the deployments alone, so a crash loses nothing. It runs on one thread.
 */
final class SecretUpkeep implements Runnable {

    /** A swap or a rollback can make an update due although no secret has changed. Every so many rounds look for that. */
    static final int ROUNDS_PER_FULL_LOOK = 6;
    private static final Logger LOG = LoggerFactory.getLogger(SecretUpkeep.class);

    private final SecretWriter writer;
    private final Function<String, Map<String, Roll>> follow;
    /** By project: the secrets for which nothing was left to do. */
    private final Map<String, SecretIndex> settled = new HashMap<>();
    /** By deployment, so that the log has each reason once. */
    private Map<String, Roll> waiting = Map.of();
    private long rounds;

    /** @param follow begins the updates of a project's deployments */
    SecretUpkeep(SecretWriter writer, Function<String, Map<String, Roll>> follow) {
        this.writer = writer;
        this.follow = follow;
    }

    @Override
    public void run() {
        if (rounds++ % ROUNDS_PER_FULL_LOOK == 0) {
            settled.clear();
        }
        Map<String, SecretIndex> changed = new HashMap<>();
        for (String project : writer.rows().projects()) {
            changed.put(project, Blocking.await(writer.rows().index(project)));
        }
        changed.entrySet().removeAll(settled.entrySet());
        Map<String, Roll> nowWaiting = new HashMap<>();
        changed.forEach((project, index) -> nowWaiting.putAll(roll(project, index)));
        waiting = nowWaiting;
        changed.forEach(this::seal);
    }

    /** Returns the deployments that wait. */
    private Map<String, Roll> roll(String project, SecretIndex index) {
        // Nobody can be behind a first version.
        boolean renewed = index.names().stream().anyMatch(name -> index.entry(name).lastNumber() > 1);
        Map<String, Roll> rolls = new HashMap<>(renewed ? follow.apply(project) : Map.of());
        rolls.values().removeIf(roll -> roll.state() != Roll.State.WAITING);
        rolls.forEach((name, roll) -> {
            if (!roll.equals(waiting.get(name))) {
                LOG.info("deployment '{}' gets new versions of its secrets later: {}", name, roll.reason());
            }
        });
        if (rolls.isEmpty()) {
            settled.put(project, index);
        }
        return rolls;
    }

    private void seal(String project, SecretIndex index) {
        List<String> names = writer.rows().keyring().generation() > 0 ? index.names() : List.of();
        names.stream().filter(name -> !index.entry(name).versions().stream().allMatch(SecretIndex.Version::sealed))
                .forEach(name -> writer.seal(project, name));
    }
}
