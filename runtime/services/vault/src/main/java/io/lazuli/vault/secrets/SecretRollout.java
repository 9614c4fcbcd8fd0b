package io.lazuli.vault.secrets;

import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Samples;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls new secret versions out to the deployments whose update a request could not start, and encrypts secrets that were
 * stored in clear. The secrets and deployments alone determine the pending work, so a crash loses nothing. It runs on one
 * thread.
 */
final class SecretRollout implements Runnable {

    /** A swap or a rollback can make an update due although no secret has changed. A periodic full scan finds those. */
    static final int ROUNDS_PER_FULL_SCAN = 6;
    private static final Logger LOG = LoggerFactory.getLogger(SecretRollout.class);

    private final SecretWriter writer;
    private final Function<String, Map<String, Roll>> follow;
    /** By project: the secrets for which nothing was left to do. */
    private final Map<String, SecretIndex> settled = new HashMap<>();
    /** By project and deployment: those that wait or are held. The metrics read it on another thread. */
    private final Map<String, Map<String, Roll>> outdated = new ConcurrentHashMap<>();
    private volatile Map<String, SecretIndex> indexes = Map.of();
    private long rounds;

    /** @param follow begins the updates of a project's deployments */
    SecretRollout(SecretWriter writer, Function<String, Map<String, Roll>> follow) {
        this.writer = writer;
        this.follow = follow;
    }

    @Override
    public void run() {
        if (rounds++ % ROUNDS_PER_FULL_SCAN == 0) {
            settled.clear();
        }
        indexes = writer.rows().projects().stream()
                .collect(Collectors.toMap(project -> project, project -> Blocking.await(writer.rows().index(project))));
        outdated.keySet().retainAll(indexes.keySet());
        Map<String, SecretIndex> changed = new HashMap<>(indexes);
        changed.entrySet().removeAll(settled.entrySet());
        changed.forEach(this::roll);
        changed.forEach(this::seal);
    }

    /** Clears the state and the metrics, because another node has taken over the work. */
    void resign() {
        settled.clear();
        outdated.clear();
        indexes = Map.of();
    }

    void sample(Samples samples) {
        indexes.forEach((project, index) ->
                samples.gauge("lazuli.secrets", "Secrets of a project", index.names().size(), "project", project));
        outdated.values().stream().flatMap(rolls -> rolls.keySet().stream()).distinct().forEach(deployment -> samples.flag(
                "lazuli.secrets.outdated", "A deployment lacks the newest version of a secret, and no update brings it", true,
                "deployment", deployment));
    }

    private void roll(String project, SecretIndex index) {
        // Nobody can be behind a first version.
        boolean renewed = index.names().stream().anyMatch(name -> index.entry(name).lastNumber() > 1);
        Map<String, Roll> rolls = new HashMap<>(renewed ? follow.apply(project) : Map.of());
        rolls.values().removeIf(roll -> roll.state() != Roll.State.WAITING && roll.state() != Roll.State.HELD);
        Map<String, Roll> before = Objects.requireNonNullElse(outdated.put(project, rolls), Map.of());
        rolls.forEach((name, roll) -> {
            if (!roll.equals(before.get(name))) {
                LOG.info("deployment '{}' lacks new versions of its secrets: {}", name, roll.reason());
            }
        });
        if (rolls.values().stream().noneMatch(roll -> roll.state() == Roll.State.WAITING)) {
            settled.put(project, index);
        }
    }

    private void seal(String project, SecretIndex index) {
        List<String> names = writer.rows().keyring().generation() > 0 ? index.names() : List.of();
        names.stream().filter(name -> !index.entry(name).versions().stream().allMatch(SecretIndex.Version::sealed))
                .forEach(name -> writer.seal(project, name));
    }
}
