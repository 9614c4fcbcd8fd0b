package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.deployment.StartJudge.Verdict;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Waits until it is known whether the instances of a deployment come up, and shows how far they are. */
final class InstanceWatch {

    static final String TIMEOUT_HELP = "How long to wait at most (default: until the instances are ready or one has failed).";

    /** Polls take CPU time from instances that start on the same machine, so the pause grows to this part of the wait. */
    private static final int PAUSE_PARTS = 8;
    private static final long MAX_PAUSE_MILLIS = 400;

    private InstanceWatch() {}

    /**
     * Prints the last lines of an instance that has failed.
     *
     * @param timeoutSeconds null for no limit
     * @return what to throw if they have not come up
     */
    static Optional<CliException> await(
            AdminClient admin, Console console, String name, Integer timeoutSeconds, StartJudge.Policy policy) {
        StartJudge judge = new StartJudge(policy);
        long beganNanos = System.nanoTime();
        LongSupplier elapsedMillis = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        long maxMillis = timeoutSeconds == null ? Long.MAX_VALUE : timeoutSeconds * 1_000L;
        while (true) {
            Deployment deployment = patiently(() -> admin.call(DeploymentApi.SHOW, new OfDeployment(name)));
            List<Instance> instances = patiently(() -> instances(admin, name));
            if (deployment.removing()) {
                return Optional.of(new CliException(name + " is being removed"));
            }
            long nowMillis = elapsedMillis.getAsLong();
            switch (judge.judge(deployment, instances, nowMillis, System.currentTimeMillis())) {
                case Verdict.Failed(Instance instance, String why) -> {
                    if (instance != null && instance.node() != null && !policy.firstCrashFails()) {
                        LastLines.ofInstance(admin, name, instance.shortName(), why).print(console);
                    }
                    console.clearProgress();
                    return Optional.of(new CliException(why));
                }
                // Instances that are Ready when the time is over have not missed it.
                case Verdict.Open(long provingMillis) when provingMillis == 0 || nowMillis < maxMillis -> {
                    if (nowMillis >= maxMillis) {
                        console.clearProgress();
                        return Optional.of(notReady(name, timeoutSeconds));
                    }
                    console.progress(progress(deployment, instances));
                    long untilMillis = nowMillis + (provingMillis > 0 ? Math.min(provingMillis, StartJudge.WORKER_READY_MILLIS)
                            : Math.min(nowMillis / PAUSE_PARTS, MAX_PAUSE_MILLIS));
                    do {
                        Processes.pause();
                    } while (elapsedMillis.getAsLong() < Math.min(untilMillis, maxMillis));
                }
                default -> {
                    console.clearProgress();
                    return Optional.empty();
                }
            }
        }
    }

    private static String progress(Deployment deployment, List<Instance> instances) {
        Map<String, Integer> states = new TreeMap<>();
        instances.forEach(instance -> states.merge(instance.shownState(), 1, Integer::sum));
        String trouble = instances.stream().filter(instance -> instance.node() != null && !instance.lastError().isEmpty())
                .filter(instance -> !Set.of("Ready", "Stopping").contains(instance.state())).findFirst()
                .map(instance -> "; " + instance.shortName() + ": " + instance.lastError()).orElse("");
        return deployment.roles().stream().mapToInt(Deployment.Role::ready).sum() + " of "
                + deployment.roles().stream().mapToInt(Deployment.Role::instances).sum() + " instances ready"
                + (states.isEmpty() ? "" : " " + states.toString().replace('{', '(').replace('}', ')').replace("=", ": "))
                + trouble;
    }

    static List<Instance> instances(AdminClient admin, String deployment) {
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(deployment)).instances();
    }

    private static CliException notReady(String deployment, int timeoutSeconds) {
        return new CliException("not every instance of " + deployment + " is ready after " + timeoutSeconds
                + " s; 'lazuli ps " + deployment + "' shows why, 'lazuli logs " + deployment + "' what they wrote");
    }
}
