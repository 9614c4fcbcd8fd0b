package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides from one look after another whether the instances of a deployment have come up. It has no time limit for code that
 * starts, because the nodes keep each role's {@code start-timeout}. Pure.
 *
 * <p>Of a role that follows its scale rule, only the instances that the rule always keeps count, and one at least while it has
 * any. The others come and go with the load. The scaler takes the last one away only after it was Ready, so zero is no failure.
 */
final class StartJudge {

    /** A worker is Ready before it has done anything. So it has to stay Ready, for as long as in an update. */
    static final long WORKER_READY_MILLIS = 2_000;
    /** For code that has crashed before. */
    static final long READY_AFTER_CRASH_MILLIS = 5_000;
    /** A node that has just joined has no room until it has reported. */
    static final long MAX_UNPLACEABLE_MILLIS = 10_000;
    /** For a node that does not answer, for a package or for a predecessor. An update waits as long. */
    static final long MAX_UNSTARTED_MILLIS = 900_000;
    /** For the scaler to raise a count to its rule's {@code min}, also while another controller takes over. */
    static final long MAX_BELOW_MIN_MILLIS = 60_000;

    /** @param minReadyMillis for all kinds of roles; null for the defaults */
    record Policy(Long minReadyMillis, boolean firstCrashFails) {
        static final Policy DEFAULT = new Policy(null, false);
    }

    sealed interface Verdict {
        record Up() implements Verdict {}

        /** @param provingMillis if all are Ready, how much longer they have to stay so; else 0 */
        record Open(long provingMillis) implements Verdict {}

        /** @param instance null if a role lacks instances */
        record Failed(Instance instance, String why) implements Verdict {}
    }

    /** Since when an instance has had its state. */
    private record Seen(List<Object> state, long sinceMillis) {}

    private final Policy policy;
    private final Map<String, Seen> seen = new HashMap<>();
    /** Workers whose code ran well before the first look. */
    private final Set<String> provenRoles = new HashSet<>();
    /** Since when the count of each role has been below its rule's {@code min}. */
    private final Map<String, Long> shortSinceMillis = new HashMap<>();
    private boolean firstLook = true;

    StartJudge(Policy policy) {
        this.policy = policy;
    }

    /**
     * @param nowMillis of a monotonic clock
     * @param epochMillis is compared with the clocks of nodes only for instances that are Ready at the first look
     */
    Verdict judge(Deployment deployment, List<Instance> all, long nowMillis, long epochMillis) {
        for (Deployment.Role role : deployment.roles()) {
            if (role.instances() >= awaitedCount(role)) {
                shortSinceMillis.remove(role.name());
            } else if (nowMillis - shortSinceMillis.computeIfAbsent(role.name(), name -> nowMillis) >= MAX_BELOW_MIN_MILLIS) {
                return new Verdict.Failed(null, role.name() + " has " + role.instances() + " of the " + awaitedCount(role)
                        + " instances that its scale rule wants at least; 'lazuli project show " + deployment.projectOrDefault()
                        + "' tells whether a quota is in the way");
            }
        }
        List<Instance> instances = awaited(deployment, all);
        Set<String> workers = deployment.roles().stream().filter(role -> role.kind().equals("worker"))
                .map(Deployment.Role::name).collect(Collectors.toSet());
        long provingMillis = 0;
        boolean allReady = instances.size() == deployment.roles().stream().mapToInt(StartJudge::awaitedCount).sum();
        for (Instance instance : instances) {
            long steadyMillis = steadyMillis(instance, nowMillis, epochMillis);
            String failure = failure(instance, steadyMillis);
            if (!failure.isEmpty()) {
                return new Verdict.Failed(instance, instance.shortName() + " " + failure);
            }
            allReady &= isReady(instance);
            provingMillis = Math.max(provingMillis, minReadyMillis(instance, workers) - steadyMillis);
        }
        firstLook = false;
        return allReady && provingMillis == 0 ? new Verdict.Up() : new Verdict.Open(allReady ? provingMillis : 0);
    }

    private static int awaitedCount(Deployment.Role role) {
        return ScalingText.is(role, Scaling.FOLLOWING)
                ? Math.max(role.scaling().rule().min(), Math.min(1, role.instances())) : role.instances();
    }

    private static List<Instance> awaited(Deployment deployment, List<Instance> instances) {
        Map<String, Integer> following = deployment.roles().stream().filter(role -> ScalingText.is(role, Scaling.FOLLOWING))
                .collect(Collectors.toMap(Deployment.Role::name, StartJudge::awaitedCount));
        return instances.stream().filter(instance -> !following.containsKey(instance.role())
                || (instance.index() < following.get(instance.role()) && !instance.state().equals("Stopping"))).toList();
    }

    private long steadyMillis(Instance instance, long nowMillis, long epochMillis) {
        long earlierMillis = firstLook && isReady(instance) ? Math.abs(epochMillis - instance.sinceMillis()) : 0;
        if (earlierMillis >= READY_AFTER_CRASH_MILLIS) {
            provenRoles.add(instance.role());
        }
        List<Object> state = List.of(instance.state(), instance.sinceMillis(), instance.restartCount(), hasProcess(instance));
        // A copy that only stops has no version, and may have the name of another one.
        return nowMillis - seen.merge(instance.shortName() + " " + instance.version(), new Seen(state, nowMillis - earlierMillis),
                (before, now) -> before.state().equals(state) ? before : now).sinceMillis();
    }

    private String failure(Instance instance, long steadyMillis) {
        String error = instance.lastError();
        if (instance.state().equals("Pending") && error.startsWith(Instance.AWAITS_ROLE)) {
            // The role that it waits for is judged itself.
            return "";
        }
        return switch (instance.state()) {
            case "Ready", "Stopped" -> "";
            // A node that has died leaves it so, until the node is removed.
            case "Stopping" -> steadyMillis < MAX_UNSTARTED_MILLIS ? "" : "has not stopped on " + instance.node();
            case "Failed" -> "has failed: " + error;
            case "Pending" -> steadyMillis < (error.startsWith("waiting") ? MAX_UNSTARTED_MILLIS : MAX_UNPLACEABLE_MILLIS) ? ""
                    : "has no node: " + error;
            case "Unreachable" -> steadyMillis < MAX_UNSTARTED_MILLIS ? "" : "is on " + instance.node() + ", which is silent";
            default -> {
                boolean crashed = policy.firstCrashFails() && instance.state().equals("Cycling");
                if (crashed || error.startsWith(Instance.START_TIMEOUT_EXCEEDED)) {
                    yield "has failed: " + error;
                }
                yield hasProcess(instance) || !instance.state().equals("Starting") || steadyMillis < MAX_UNSTARTED_MILLIS ? ""
                        : "could not be started within " + MAX_UNSTARTED_MILLIS / 1_000 + " s";
            }
        };
    }

    private long minReadyMillis(Instance instance, Set<String> workers) {
        if (instance.hasFinished()) {
            return 0;
        }
        long usualMillis = policy.minReadyMillis() != null ? policy.minReadyMillis()
                : workers.contains(instance.role()) && !provenRoles.contains(instance.role()) ? WORKER_READY_MILLIS : 0;
        return Math.max(usualMillis, instance.restartCount() > 0 ? READY_AFTER_CRASH_MILLIS : 0);
    }

    private static boolean isReady(Instance instance) {
        return instance.state().equals("Ready");
    }

    private static boolean hasProcess(Instance instance) {
        return instance.pid() != null && instance.pid() != 0;
    }
}
