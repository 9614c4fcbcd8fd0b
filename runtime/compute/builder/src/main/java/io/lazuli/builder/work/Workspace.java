package io.lazuli.builder.work;

import io.lazuli.api.Resource;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.agent.HostParts;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceArchive;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.spec.conf.CommitVariables;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files, log, network and processes of one running build. It is for the build's thread, and its methods block. */
public final class Workspace {

    /** Stands for builds where the node names a role. */
    static final String ROLE = "lazuli-build";

    private static final Logger LOG = LoggerFactory.getLogger(Workspace.class);
    private static final Duration CHMOD_TIMEOUT = Duration.ofMinutes(10);

    private final BuildExecutor executor;
    private final HostParts host;
    private final BuildJob job;
    private final Path archive;
    private final Path directory;
    private final MaskedLog log;
    private final Cancellation cancellation;
    private final BuildProcesses processes;
    private Optional<BuildCaches.Lease> cache = Optional.empty();
    private Optional<NetworkNamespace> network = Optional.empty();
    private int directories;
    private boolean hasImageIds;

    Workspace(BuildExecutor executor, BuildJob job, Path archive, Path directory, MaskedLog log, Cancellation cancellation) {
        this.executor = executor;
        this.host = executor.host();
        this.job = job;
        this.archive = archive;
        this.directory = directory;
        this.log = log;
        this.cancellation = cancellation;
        this.processes = new BuildProcesses(
                host, key(), job.tenancy().project(), executor.limits().memoryMib(), cancellation, log::splitInto);
    }

    public BuildJob job() {
        return job;
    }

    public InstanceKey key() {
        return new InstanceKey(job.deployment(), ROLE, 0);
    }

    public HostParts host() {
        return host;
    }

    public BuildLimits limits() {
        return executor.limits();
    }

    /** The unpacked source. */
    public Path source() {
        return directory.resolve("app");
    }

    void unpack() throws IOException, PackingException, InvalidPackageException {
        ListingPool.Account account = ListingPool.SHARED.open(tenant());
        try (account) {
            // Opening checks the archive's paths, links and sizes.
            SourceArchive.open(archive).close();
            PackageFiles.unpack(archive, Files.createDirectory(source()), this::isAborted);
        }
    }

    /** Whose share of the {@link ListingPool} the build uses. */
    public String tenant() {
        return Resource.project(job.tenancy().project()).toString();
    }

    /** @param command replaces the recipe */
    public BuildPlan plan(Optional<String> command) throws IOException, PackingException {
        ListingPool.Account account = ListingPool.SHARED.open(tenant());
        try (account; SourceArchive source = SourceArchive.open(archive)) {
            return Recipes.plan(source.tree(), command);
        }
    }

    /**
     * The directory that lasts from one build of the deployment to the next.
     *
     * @param kind names the tools that fill it; what others have left is dropped. Only that of the first call counts.
     */
    public Path cache(String kind) throws IOException {
        if (cache.isEmpty()) {
            cache = Optional.of(executor.caches().take(job, kind, directory.resolve("cache"), log::write));
        }
        return cache.get().files();
    }

    /** Makes an empty directory, which counts for the limit of disk and goes with the build. */
    public Path newDirectory(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name + "-" + ++directories));
    }

    /** Adds to the build's log. Any thread. */
    public void say(String line) {
        log.write(line);
    }

    /** Hides the masked ones among further settings, as those of the job. It must be called before a process gets them. */
    public void hide(Map<String, String> settings) {
        log.hide(settings);
    }

    /** A message for the build's record, without what the log hides. */
    public String masked(String message) {
        return log.cleanMessage(message);
    }

    public Map<String, String> mirrorVariables() {
        return job.mirrors().variables();
    }

    /** Those of the mirrors and the commit, and the settings and secrets that are marked for builds. */
    public Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>(mirrorVariables());
        variables.putAll(CommitVariables.of(job.commit()));
        variables.putAll(job.settings());
        variables.putAll(job.secrets());
        return variables;
    }

    /** The build's own network, which reaches only the project's egress and the mirrors. */
    public NetworkNamespace network() throws IOException {
        if (network.isEmpty()) {
            String problem = await(host.networks().prepare());
            if (!problem.isEmpty()) {
                throw new BuildFailure("the node cannot make a network: " + problem);
            }
            // The router serves all sandboxes, so no change of it may be cut short.
            cancellation.forbidInterrupt();
            network = Optional.of(host.networks().openForBuild(job.tenancy(), key(), job.mirrors().endpoints()));
            cancellation.allowInterrupt();
        }
        return network.get();
    }

    /** A container in the build's network. The caller mounts its files, and leaves closing it to {@link #run}. */
    public Container newContainer() throws IOException {
        String problem = await(host.containers().check()).problem();
        if (!problem.isEmpty()) {
            throw new BuildFailure("the node cannot run images: " + problem);
        }
        hasImageIds = true;
        return processes.newContainer(network(), newDirectory("container"));
    }

    /** Starts the container under the build's limits, and logs its output. It returns the exit code when nothing runs in it. */
    public int run(Container container, ImageLaunch launch) throws IOException, InterruptedException {
        return run(container, launch, log::write);
    }

    /** @param lines get the output in the place of the log, on another thread, with its secrets and without a limit */
    public int run(Container container, ImageLaunch launch, Consumer<String> lines) throws IOException, InterruptedException {
        return processes.run(container, launch, lines);
    }

    /** Makes a tree readable for the node after the build's processes have ended. The tree may still have any links. */
    public void reclaim(Path top) throws IOException {
        if (!Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
            throw new BuildFailure("it has removed or replaced its own folder");
        }
        if (hasImageIds) {
            OwnedFiles.reclaimTree(top);
        }
        SystemTool.run(List.of("chmod", "-R", "u+rwX", top.toString()), CHMOD_TIMEOUT);
    }

    /** Whether the build was stopped or has exceeded a limit. Any thread. */
    public boolean isAborted() {
        return cancellation.reason().isPresent();
    }

    /** Fails if it {@link #isAborted}. */
    public void checkActive() {
        cancellation.check();
    }

    /** Waits for a result, but not beyond the end of the build. */
    public <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture().copy();
        cancellation.onCancel(() -> result.cancel(false));
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    BuildProcesses processes() {
        return processes;
    }

    /** Ends what still runs, and keeps the cache unless the build has exceeded a limit. */
    void close(boolean succeeded) {
        boolean ended = processes.endAll();
        network.ifPresent(NetworkNamespace::close);
        if (!ended) {
            WorkDirectories.hold(directory);
        } else if (cache.isPresent() && cancellation.reason().orElse(Cancellation.STOPPED).equals(Cancellation.STOPPED)) {
            try {
                // A stop tells nothing about the cache.
                int failures = succeeded ? 0 : cache.get().failures() + (isAborted() ? 0 : 1);
                executor.caches().giveBack(cache.get(), DiskGuard.bytesBelow(cache.get().directory()), failures, log::write);
            } catch (IOException e) {
                LOG.warn("The cache of {} is not kept: {}", job, e.toString());
            }
        }
    }
}
