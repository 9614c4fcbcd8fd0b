package io.lazuli.cli.kubernetes;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.NumberOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Replaces the pods of a cloud in Kubernetes. */
@Command(name = "rollout", description = {
    "Replaces the outdated pods of a cloud in Kubernetes, one after the other, by means of kubectl.",
    "A pod stops only when all others are ready and their replicas have caught up."})
public final class RolloutCommand extends CloudCommand {

    /** Each look starts a command line in a pod. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    @Option(names = "--machine", paramLabel = "NAME", description = "Move the pods off this cordoned machine instead.")
    private String machine;

    @Option(names = {"-n", "--namespace"}, paramLabel = "NAME", description = "The cloud's namespace (default: that of kubectl).")
    private String namespace;

    @Option(names = "--kube-context", paramLabel = "NAME", description = "The context of kubectl (default: its current one).")
    private String kubeContext;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "1800", converter = NumberOptions.Seconds.class,
            description = "How long to wait before each pod (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        List<String> kubectl = new ArrayList<>(List.of("kubectl"));
        if (namespace != null) {
            kubectl.add("--namespace=" + namespace);
        }
        if (kubeContext != null) {
            kubectl.add("--context=" + kubeContext);
        }
        List<String> deleted = new Rollout(
                Kubectl.of(kubectl), console(), Optional.ofNullable(machine), Duration.ofSeconds(timeoutSeconds), PAUSE).run();
        if (json) {
            printJson(Map.of("deleted", deleted));
        } else {
            console().print(machine == null
                    ? "All pods are current, and all replicas have caught up." : "No pod of the cloud runs on " + machine + ".");
        }
        return 0;
    }
}
