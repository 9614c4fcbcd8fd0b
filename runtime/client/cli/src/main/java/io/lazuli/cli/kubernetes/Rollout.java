package io.lazuli.cli.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.kubernetes.Pods.Pod;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Deletes pods one after the other, each when there are no {@link Obstacles}. Their StatefulSets make them anew.
 * It remembers nothing between runs, so an interrupted rollout goes on with the same command.
 */
public final class Rollout {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SELECTOR = "app.kubernetes.io/name in (lazuli,lazuli-compute)";

    /** What one look at the cloud has found: a pod to delete, or obstacles, or neither when all is done. */
    private record Step(Optional<Pod> pod, List<String> obstacles) {

        static Step waitFor(List<String> obstacles) {
            return new Step(Optional.empty(), obstacles);
        }
    }

    private final Kubectl kubectl;
    private final Console console;
    private final Optional<String> machine;
    private final Duration timeout;
    private final Duration pause;
    /** The pods that this run has deleted, in their order. */
    private final List<String> deleted = new ArrayList<>();

    /**
     * @param machine whose pods are to move; if empty, the outdated pods are replaced
     * @param timeout for each pod
     * @param pause between two looks at the cloud
     */
    public Rollout(Kubectl kubectl, Console console, Optional<String> machine, Duration timeout, Duration pause) {
        this.kubectl = kubectl;
        this.console = console;
        this.machine = machine;
        this.timeout = timeout;
        this.pause = pause;
    }

    /** Returns the names of the pods that it has deleted. */
    public List<String> run() {
        if (pods().wanted().isEmpty()) {
            throw new CliException("no StatefulSet with pods has the label " + SELECTOR
                    + "; check --namespace, and apply the manifests of this version first");
        }
        if (machine.isPresent()
                && !json("get", "node", machine.get(), "--output", "json").at("/spec/unschedulable").asBoolean()) {
            throw new CliException("the pods would return to " + machine.get() + "; first run: kubectl cordon " + machine.get());
        }
        try (RolloutLock lock = new RolloutLock(kubectl, console)) {
            for (Optional<Pod> next = awaitNext(); next.isPresent(); next = awaitNext()) {
                lock.requireHeld();
                console.note("stopping " + next.get().name());
                kubectl.run("delete", "pod", next.get().name(), "--ignore-not-found");
                deleted.add(next.get().name());
            }
        }
        return List.copyOf(deleted);
    }

    private Optional<Pod> awaitNext() {
        long startNanos = System.nanoTime();
        Step step = look();
        while (!step.obstacles().isEmpty()) {
            String obstacles = String.join("; ", step.obstacles());
            if (System.nanoTime() - startNanos >= timeout.toNanos()) {
                throw new CliException("the rollout has waited " + timeout.toSeconds() + " s and stops no further pod: "
                        + obstacles + ". The same command goes on from here");
            }
            console.progress("waiting: " + obstacles);
            LockSupport.parkNanos(pause.toNanos());
            step = look();
        }
        console.clearProgress();
        return step.pod();
    }

    private Step look() {
        try {
            Pods pods = pods();
            if (!pods.observed()) {
                return Step.waitFor(List.of("Kubernetes has not seen the last change of a StatefulSet"));
            }
            List<Pod> due = pods.all().stream().filter(this::isDue).toList();
            if (due.isEmpty()) {
                // A pod with a local volume cannot return before its machine does.
                return Step.waitFor(machine.isPresent() ? List.of() : Obstacles.toEnd(pods, status(pods)));
            }
            StatusApi.Status status = status(pods);
            List<DatabaseApi.Database> databases = databases(pods, status);
            Function<Pod, List<String>> obstacles = pod -> Obstacles.toStop(pod.name(), pods, status, databases);
            Optional<Pod> free = due.stream().filter(pod -> obstacles.apply(pod).isEmpty()).findFirst();
            return new Step(free, free.isPresent() ? List.of() : obstacles.apply(due.getFirst()));
        } catch (CliException e) {
            // The API server or the pod that was asked may be back at the next look.
            return Step.waitFor(List.of(e.getMessage()));
        }
    }

    /** Each pod is deleted once at most, so a run ends also if the pod comes back as it was. */
    private boolean isDue(Pod pod) {
        return !deleted.contains(pod.name()) && machine.map(pod.machine()::equals).orElse(pod.outdated());
    }

    private Pods pods() {
        return Pods.of(json("get", "statefulsets,pods", "--selector", SELECTOR, "--output", "json"));
    }

    /** The pod's own command line has the token, and may be of an older version. */
    private StatusApi.Status status(Pods pods) {
        return Reply.read(json("exec", toAsk(pods), "--container", "node", "--",
                "lazuli", "status", "--json", "--endpoint", "localhost:10080"), StatusApi.Status.class).value();
    }

    /** A pod of a version without databases has no endpoint for them, and its cloud has none. */
    private List<DatabaseApi.Database> databases(Pods pods, StatusApi.Status status) {
        String asked = toAsk(pods);
        if (status.nodes().stream().noneMatch(node -> node.id().equals(asked) && node.endpoints().containsKey("database"))) {
            return List.of();
        }
        return Reply.read(json("exec", asked, "--container", "node", "--", "lazuli", "database", "list", "--json",
                "--endpoint", "localhost:10080"), DatabaseApi.Databases.class).value().databases();
    }

    private static String toAsk(Pods pods) {
        return pods.all().reversed().stream().filter(Pod::ready).findFirst()
                .orElseThrow(() -> new CliException("no pod is ready")).name();
    }

    private JsonNode json(String... arguments) {
        try {
            return JSON.readTree(kubectl.run(arguments));
        } catch (JsonProcessingException e) {
            throw new CliException("'kubectl " + String.join(" ", arguments) + "' has printed no JSON: "
                    + e.getOriginalMessage());
        }
    }
}
