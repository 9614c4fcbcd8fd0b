package io.lazuli.builder.work;

import io.lazuli.host.OomScore;
import io.lazuli.host.SandboxLimits;
import io.lazuli.host.agent.HostParts;
import io.lazuli.host.code.Errors;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.program.ScriptProcess;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.room.SandboxKind;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the processes of one build, one after the other, under its limit of memory. For the build's thread; blocks. */
final class BuildProcesses {

    private static final Logger LOG = LoggerFactory.getLogger(BuildProcesses.class);
    /** Roles get the processor first. */
    private static final String LOWER_PRIORITY = "renice -n 10 -p $$ >/dev/null 2>&1; ";
    private static final String DIE_FIRST = "echo 1000 >/proc/self/oom_score_adj; ";
    private static final long POLL_MILLIS = 50;
    /** For the rest of the output, after all processes have ended. */
    private static final long OUTPUT_TIMEOUT_MILLIS = 10_000;

    private final HostParts host;
    private final InstanceKey key;
    private final String project;
    private final int memoryMib;
    private final Cancellation cancellation;
    private final Function<Consumer<String>, OutputStream> splitter;
    private final List<Container> containers = new ArrayList<>();
    private boolean stuck;

    /** @param splitter cuts the output into lines */
    BuildProcesses(HostParts host, InstanceKey key, String project, int memoryMib, Cancellation cancellation,
            Function<Consumer<String>, OutputStream> splitter) {
        this.host = host;
        this.key = key;
        this.project = project;
        this.memoryMib = memoryMib;
        this.cancellation = cancellation;
        this.splitter = splitter;
    }

    Container newContainer(NetworkNamespace network, Path directory) throws IOException {
        Container container = new Container(network, directory);
        containers.add(container);
        cancellation.onCancel(container::kill);
        return container;
    }

    /** Returns the exit code, when all its processes have ended. */
    int run(Container container, ImageLaunch launch, Consumer<String> lines) throws IOException, InterruptedException {
        cancellation.forbidInterrupt();
        try (ResourceConsumer consumer = admit()) {
            Process leader = container.leader();
            SandboxLimits limits = consumer.sandboxed(SandboxKind.CONTAINER, project);
            consumer.enter(leader.toHandle(), leader.toHandle());
            Thread copier;
            try {
                container.start(launch, LOWER_PRIORITY + DIE_FIRST, consumer.cgroups(), limits);
                copier = copy(leader.getInputStream(), lines);
                await(leader);
            } finally {
                consumer.overrun().ifPresent(cancellation::cancel);
                end(container);
            }
            return finish(leader, copier);
        }
    }

    /** The same for a script. @param directory as the script sees it */
    int run(Optional<Sandbox> sandbox, Path directory, String script, Map<String, String> variables, boolean hasSecrets,
            Consumer<String> lines) throws IOException, InterruptedException {
        cancellation.forbidInterrupt();
        try (ResourceConsumer consumer = admit(); ScriptProcess process = newProcess(sandbox, directory, consumer)) {
            process.start(LOWER_PRIORITY + script, variables, hasSecrets, (root, shell) -> {
                consumer.enter(root, shell);
                OomScore.maximize(shell);
            });
            Thread copier = copy(process.output(), lines);
            try {
                await(process.leader());
            } finally {
                consumer.overrun().ifPresent(cancellation::cancel);
                stuck |= !process.end();
            }
            return finish(process.leader(), copier);
        }
    }

    private ScriptProcess newProcess(Optional<Sandbox> sandbox, Path directory, ResourceConsumer consumer) throws IOException {
        sandbox.ifPresent(present -> present.limit(consumer.sandboxed(SandboxKind.PROGRAM, project)));
        return new ScriptProcess(host.programs(), sandbox, directory);
    }

    private ResourceConsumer admit() {
        cancellation.check();
        ResourceConsumer consumer = host.resources().admit(key, new Resources(memoryMib, 0));
        consumer.setRemedy("raise lazuli.builds.max-memory");
        return consumer;
    }

    private Thread copy(InputStream output, Consumer<String> lines) {
        return Thread.ofPlatform().daemon().name("output " + key).start(() -> {
            try (output; OutputStream split = splitter.apply(lines)) {
                output.transferTo(split);
            } catch (IOException | RuntimeException | Error e) {
                LOG.debug("The output of {} ends early", key, e);
                cancellation.cancel("the node cannot keep its log: " + Errors.describe(e));
            }
        });
    }

    private void await(Process leader) throws InterruptedException {
        boolean ended = false;
        while (!ended && cancellation.reason().isEmpty()) {
            ended = leader.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private int finish(Process leader, Thread copier) throws IOException, InterruptedException {
        if (stuck) {
            throw new IOException("its processes do not end");
        }
        copier.join(OUTPUT_TIMEOUT_MILLIS);
        cancellation.allowInterrupt();
        return leader.exitValue();
    }

    private void end(Container container) {
        containers.remove(container);
        try {
            container.close();
        } catch (IOException e) {
            LOG.warn("The files of {} stay until the node's next start: {}", key, e.getMessage());
            stuck = true;
        }
    }

    /** Returns whether no process is left that could change the build's files. */
    boolean endAll() {
        List.copyOf(containers).forEach(this::end);
        return !stuck;
    }
}
