package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiException;
import io.lazuli.service.DeploymentInstances.Instance;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that were steadily Ready before the steps of the open upgrade, and so must be Ready again. It is pure, and stored
 * in a row that versions below format level 31 never read.
 *
 * @param sha256 of the upgrade's archive
 * @param recorded false until a node has looked at the applications; earlier versions take their steps without that
 * @param ignored the deployments that the owner passes over
 */
record ApplicationBaseline(String sha256, boolean recorded, List<Role> roles, List<String> ignored) {

    /** Nodes count an earlier exit as a quick one by default, so a crash loop is never Ready for this long. */
    static final Duration MIN_READY_AFTER_CRASH = Duration.ofSeconds(30);
    /** With these limits the row stays below the store's limit for a value. Further roles are not checked. */
    static final int MAX_ROLES = 5_000;
    static final int MAX_IGNORED = 1_000;

    /** @param indexes of the instances that were steadily Ready, in ascending order */
    record Role(String deployment, String name, long createdAtMillis, int version, List<Integer> indexes) {

        private String key() {
            return deployment + "/" + name;
        }

        private boolean hasVersionOf(Instance instance) {
            return createdAtMillis == instance.createdAtMillis() && version == instance.version();
        }
    }

    /**
     * The desired instances at one moment.
     *
     * @param nowMillis epoch milliseconds
     */
    record Snapshot(List<Instance> instances, long nowMillis) {

        /** @param minReady for an instance that has never crashed on its node */
        private boolean isSteady(Instance instance, Duration minReady) {
            boolean crashed = instance.restartCount() > 0 && minReady.compareTo(MIN_READY_AFTER_CRASH) < 0;
            long readyMillis = Math.max(0, nowMillis - instance.sinceMillis());
            return instance.isDone()
                    || (instance.isReady() && readyMillis >= (crashed ? MIN_READY_AFTER_CRASH : minReady).toMillis());
        }

        /** A role with instances of two versions is being updated, and is left out. */
        private Map<String, List<Instance>> byRole() {
            Map<String, List<Instance>> byRole = instances.stream().collect(
                    Collectors.groupingBy(one -> one.deployment() + "/" + one.role(), LinkedHashMap::new, Collectors.toList()));
            byRole.values().removeIf(role -> role.stream().anyMatch(one -> one.version() != role.getFirst().version()));
            return byRole;
        }
    }

    static ApplicationBaseline empty(String sha256) {
        return new ApplicationBaseline(sha256, false, List.of(), List.of());
    }

    /** @throws ApiException if more than {@link #MAX_IGNORED} would be ignored */
    ApplicationBaseline ignoring(Collection<String> deployments) {
        List<String> all = Stream.concat(ignored.stream(), deployments.stream()).distinct().sorted().toList();
        if (all.size() > MAX_IGNORED) {
            throw ApiException.invalid("an upgrade can ignore at most " + MAX_IGNORED + " deployments; stop the others");
        }
        return new ApplicationBaseline(sha256, recorded, roles, all);
    }

    /**
     * Adds what is steadily Ready now. The first record also takes an instance that has just started for the first time. Later
     * ones do not, because a step that moves a crashing instance resets its restart count.
     */
    ApplicationBaseline withSteady(Snapshot now) {
        Duration minReady = recorded ? MIN_READY_AFTER_CRASH : Duration.ZERO;
        return with(now, instance -> now.isSteady(instance, minReady));
    }

    /**
     * The substitute for a record that an earlier version has not made. It has every instance, except those whose trouble cannot
     * come from the new version.
     *
     * @param switched the nodes that may run the new version
     */
    ApplicationBaseline presumed(Snapshot now, Set<String> switched) {
        return with(now, instance -> switched.contains(instance.node())
                || ((instance.isInFirstStart() || (instance.isReady() && instance.restartCount() == 0))
                        && !instance.lacksCapacity()));
    }

    /** The entry of another version stays until the new one has an instance to record, because an update may be undone. */
    private ApplicationBaseline with(Snapshot now, Predicate<Instance> counts) {
        Map<String, Role> next = new LinkedHashMap<>();
        roles.forEach(role -> next.put(role.key(), role));
        now.byRole().forEach((key, instances) -> {
            Instance first = instances.getFirst();
            List<Integer> added = instances.stream().filter(counts).map(Instance::index).toList();
            Role before = next.get(key);
            List<Integer> kept = before != null && before.hasVersionOf(first) ? before.indexes() : List.of();
            if (!added.isEmpty()) {
                next.put(key, new Role(first.deployment(), first.role(), first.createdAtMillis(), first.version(),
                        Stream.concat(kept.stream(), added.stream()).distinct().sorted().toList()));
            }
        });
        return new ApplicationBaseline(sha256, true, next.values().stream().limit(MAX_ROLES).toList(), ignored);
    }

    /**
     * The instances that hold up the upgrade. An unchanged role needs as many steady instances as it has recorded ones that are
     * still desired. Their nodes and indexes do not matter, because a full cloud may now have capacity for another index.
     *
     * @param minReady how long an instance must have been Ready if it has not crashed since its start
     */
    List<Instance> notReadyAgain(Snapshot now, Duration minReady) {
        Map<String, List<Instance>> desired = now.byRole();
        return roles.stream().filter(role -> !ignored.contains(role.deployment())).flatMap(role -> {
            List<Instance> unchanged = desired.getOrDefault(role.key(), List.of()).stream().filter(role::hasVersionOf).toList();
            Set<Integer> steady = unchanged.stream().filter(one -> now.isSteady(one, minReady)).map(Instance::index)
                    .collect(Collectors.toSet());
            List<Instance> expected = unchanged.stream().filter(one -> role.indexes().contains(one.index())).toList();
            return steady.size() >= expected.stream().map(Instance::index).distinct().count() ? Stream.<Instance>empty()
                    : expected.stream().filter(one -> !steady.contains(one.index()));
        }).toList();
    }
}
