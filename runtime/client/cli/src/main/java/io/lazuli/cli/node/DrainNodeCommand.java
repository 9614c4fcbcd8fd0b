package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.build.BuildClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.database.DatabaseClient;
import io.lazuli.cli.deployment.LossGuard;
import io.lazuli.cli.job.JobClient;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.kernel.files.StoppingFile;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Drains a node and waits until it has no instance, no volume, no job, no build and no primary that could move. */
@Command(name = "drain", description = {
    "Moves the role instances of a node to others, without failing a request. Its /ready answers 503.",
    "Databases switch over to other nodes, which ends their sessions.",
    "Volumes move with their instances.",
    "The node keeps its data. It stays drained, also after a restart, until 'lazuli node resume'."})
public final class DrainNodeCommand extends CloudCommand {

    public static final int DEFAULT_TIMEOUT_SECONDS = 300;
    /** A web instance has its stop timeout for its requests, and then once more for its end. */
    private static final long MAX_STOP_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * StoppingFile.MAX_MILLIS);

    @Parameters(paramLabel = "NAME", description = "The node.")
    private String name;

    @Option(names = "--no-wait", description = "Return when the cloud remembers it.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: " + DEFAULT_TIMEOUT_SECONDS + ", and longer while an instance stops).")
    private Integer timeoutSeconds;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        LossGuard.Warning losses = lossGuard.checkNode(admin, name);
        admin.call(NodeApi.DRAIN, new NodeApi.OfNode(name));
        losses.print(console());
        if (noWait) {
            console().print("Other nodes take over the instances of " + name + "; 'lazuli ps' shows how far they are.");
            return 0;
        }
        if (timeoutSeconds == null) {
            awaitWithStops(admin, name, console(), DEFAULT_TIMEOUT_SECONDS);
        } else {
            await(admin, name, console(), timeoutSeconds);
        }
        console().clearProgress();
        console().print(name + " is drained. 'lazuli node resume " + name + "' lets it take instances again.");
        return 0;
    }

    /** As {@link #await}, but the timeout begins anew while an instance of the node is stopping, and once afterwards. */
    public static void awaitWithStops(AdminClient admin, String name, Console console, int timeoutSeconds) {
        long timeoutNanos = TimeUnit.SECONDS.toNanos(timeoutSeconds);
        long lastRetryNanos = System.nanoTime() + timeoutNanos + MAX_STOP_NANOS;
        boolean wasStopping = false;
        while (true) {
            long beganNanos = System.nanoTime();
            try {
                await(admin, name, console, timeoutSeconds);
                return;
            } catch (CliException e) {
                if (System.nanoTime() - beganNanos < timeoutNanos || System.nanoTime() - lastRetryNanos > 0) {
                    throw e;
                }
                boolean stopping = isStopping(admin, name);
                if (!stopping && !wasStopping) {
                    throw e;
                }
                wasStopping = stopping;
            }
        }
    }

    private static boolean isStopping(AdminClient admin, String name) {
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(null)).instances().stream()
                .anyMatch(instance -> name.equals(instance.node()) && instance.state().equalsIgnoreCase("stopping"));
    }

    /** Follows a drain that the cloud has accepted. */
    public static void await(AdminClient admin, String name, Console console, int timeoutSeconds) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        VolumeMoves volumes = new VolumeMoves(admin, name, console);
        volumes.await(deadlineNanos);
        for (List<String> left = instances(admin, name); !left.isEmpty(); left = instances(admin, name)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(name + " still runs " + String.join(", ", left) + " after " + timeoutSeconds
                        + " s: other nodes have no room, or the successors are not Ready ('lazuli ps'); the drain goes on");
            }
            console.progress("moving " + String.join(", ", left));
            Processes.pause();
        }
        new DatabaseClient(admin, console).awaitNoPrimaryOn(name, deadlineNanos);
        new JobClient(admin, console).awaitRunsOn(name, deadlineNanos);
        new BuildClient(admin, console).awaitBuildsOn(name, deadlineNanos);
        // An instance or a run may have made a volume meanwhile.
        volumes.await(deadlineNanos);
    }

    private static List<String> instances(AdminClient admin, String name) {
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(null)).instances().stream()
                .filter(instance -> name.equals(instance.node()))
                .map(instance -> instance.deployment() + "/" + instance.shortName()
                        + (instance.lastError().startsWith(DeploymentApi.Instance.CANNOT_MOVE)
                                ? " (" + instance.lastError() + ")" : "")).toList();
    }
}
