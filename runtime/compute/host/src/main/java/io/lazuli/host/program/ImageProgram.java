package io.lazuli.host.program;

import ch.qos.logback.core.Context;
import io.lazuli.host.SandboxLimits;
import io.lazuli.host.StartFailure;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ContainerErrors;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.container.EmbeddedSecrets;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.container.NodeTimeZone;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.room.SandboxKind;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.spec.conf.FirstContents;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts an image in a {@link Container}. */
final class ImageProgram implements Program {

    private final Context run;
    private final CodeSpec code;
    private final ImageOptions options;
    private final EmbeddedSecrets secrets;
    private volatile Optional<Container> preparing = Optional.empty();
    private volatile Optional<ContainerHealth> health = Optional.empty();
    /** The node's own, in the run's network. */
    private List<ProcFiles.Listener> earlierListeners = List.of();
    /** A listener at one of these is no sign of a wrong web port. */
    private List<Integer> expectedPorts = List.of();
    /** A session skips any other entrypoint, as in Docker. */
    private List<String> profileWrapper = List.of();

    ImageProgram(Context run) {
        this.run = run;
        this.code = run.code();
        this.options = code.options().image();
        this.secrets = EmbeddedSecrets.of(options, code.grant().secrets());
    }

    @Override
    public String run(Supervisor supervisor) throws IOException, InvalidPackageException, InterruptedException {
        try (UnpackedImage image = code.grant().containers().orElseThrow().open(code.grant().project(), options);
                RunIdentity.Admission admission = code.grant().identity().admit();
                NetworkNamespace network = code.openNetwork(admission);
                Container container = new Container(network, code.place().makeWorkDirectory().toAbsolutePath())) {
            preparing = Optional.of(container);
            ContainerFiles files = container.mount(image, code.key(), options, ownNames(), network.resolverConfiguration());
            ImageLaunch whole = launch(image.config(), files, admission);
            ImageLaunch launch = new LiveVolumeGuard(code, run.log())
                    .guard(whole, whole.entrypoint(image.config(), options.process()), files);
            List<Integer> exposed = image.config().exposedPorts();
            expectedPorts = exposed.contains(options.webPort()) ? exposed : List.of(options.webPort());
            profileWrapper = options.holdsApplication() ? image.config().entrypoint()
                    : options.startsWithProfile() ? options.process().entrypoint() : List.of();
            furnish(files);
            run.volumes().attach(files, new SharedImageVolumes(code, network, files), run.log());
            if (code.place().port() != 0) {
                network.serve(code.place().port());
            }
            return run.stopping().getAsBoolean() ? "" : execute(container, launch, files, supervisor);
        } finally {
            run.volumes().release();
        }
    }

    /** For a run, the names of its role lead to the role's instances. */
    private List<String> ownNames() {
        return code.kind() == RoleKind.JOB ? List.of()
                : Stream.concat(Stream.of(code.key().role()), options.aliases().stream()).toList();
    }

    private ImageLaunch launch(ImageConfig image, ContainerFiles files, RunIdentity.Admission admission) {
        if (!options.container().embedsSecrets()) {
            Stream.of(options.process().entrypoint(), code.options().command(), options.health().command())
                    .forEach(words -> Launch.refuseSecretsIn(words, code));
        }
        Map<String, String> defaults = new HashMap<>(files.variables());
        run.environment().trust().ifPresent(any -> defaults.putAll(ContainerFiles.TRUST.variables()));
        Launch.addDefaultsOfCloud(defaults, code);
        Map<String, String> given = new HashMap<>(code.settings());
        given.putAll(Launch.ofCloud(code, run.storage().connectionString()));
        given.putAll(admission.variables());
        run.volumes().spec().options().volumes().mounts()
                .forEach(mount -> given.put(VolumeMounts.variableOf(mount), files.absolute(mount.path())));
        given.putAll(ApplicationLaunch.variables(code.options()));
        RoleOptions role =
                ApplicationLaunch.withJavaOptions(code.options(), code.memoryMib(), given, code.grant().secrets().keySet());
        return ImageLaunch.of(image, role, code.arguments(), defaults, given, secrets);
    }

    private void furnish(ContainerFiles files) throws IOException, InvalidPackageException, InterruptedException {
        if (run.environment().trust().isPresent()) {
            files.trust(run.environment().trust().get());
        }
        if (options.container().nodeTimeZone()) {
            files.setTimeZone(NodeTimeZone.find());
        }
        for (Map.Entry<String, String> file : options.files().entrySet()) {
            furnish(files, file.getKey(), run.files().treeOf(code, run.stopping()), file.getValue());
        }
    }

    private void furnish(ContainerFiles files, String path, Path tree, String inPackage) throws IOException {
        Path source = PackageFiles.resolve(tree, "./" + inPackage);
        if (!RunFiles.none(tree).has(source)) {
            throw new FileNotFoundException("the package has no '" + inPackage + "'");
        }
        boolean mayHaveSecrets =
                !secrets.isEmpty() && Files.isRegularFile(source) && Files.size(source) <= EmbeddedSecrets.MAX_FILE_BYTES;
        Optional<byte[]> rendered = mayHaveSecrets ? secrets.inFile(inPackage, Files.readAllBytes(source)) : Optional.empty();
        if (FirstContents.of(code.options()).containsKey(path)) {
            files.setFirstContent(path, tree, inPackage);
        } else if (rendered.isPresent()) {
            files.mountRendered(path, rendered.get(), Files.isExecutable(source));
        } else {
            files.mountReadOnly(path, tree, inPackage);
        }
    }

    private String execute(Container container, ImageLaunch launch, ContainerFiles files, Supervisor supervisor)
            throws IOException, InterruptedException {
        if (container.lacksItsUser()) {
            run.log().write("WARNING", "the image runs as its root instead of its user: " + IdSpace.get().problem());
        }
        if (code.kind() == RoleKind.WEB) {
            earlierListeners = ProcFiles.listenersAround(container.pid());
        }
        WriteWatch.Run watched = run.files().writes().watch(code, Optional.of(files.upper()));
        try (watched; ResourceConsumer consumer = run.resources().admit(code.key(), code.options().sizing().resources())) {
            start(container, launch, files, consumer);
            if (code.kind() != RoleKind.JOB && !launch.health().command().isEmpty()) {
                health = Optional.of(
                        new ContainerHealth(container, launch.health(), code.errorMask(), run.volumes()::pausedNanos));
            }
            return supervisor.supervise(new Started(container, health), consumer,
                    (command, session) -> container.enter(wordsOf(command, launch), session));
        } finally {
            health.ifPresent(ContainerHealth::close);
        }
    }

    private List<String> wordsOf(List<String> command, ImageLaunch launch) {
        return command.isEmpty() ? launch.arguments() : Stream.concat(profileWrapper.stream(), command.stream()).toList();
    }

    private void start(Container container, ImageLaunch launch, ContainerFiles files, ResourceConsumer consumer)
            throws IOException, InterruptedException {
        ProcessHandle root = container.leader().toHandle();
        SandboxLimits limits = consumer.sandboxed(SandboxKind.CONTAINER, code.grant().project());
        files.mountTmpfs(options.container().tmpfs(), limits.tmpfsBytes());
        consumer.enter(root, root);
        if (run.interactive()) {
            container.stayIdle();
        }
        try {
            container.start(launch, run.volumes().enter(root.pid(), consumer), consumer.cgroups(), limits);
        } catch (StartFailure e) {
            throw consumer.overrun().map(overrun -> new StartFailure(e.kind(), overrun)).orElse(e);
        }
        preparing = Optional.empty();
        consumer.reportAs(container.pid());
    }

    @Override
    public ProgramPort.Owner portOwner(Processes processes) {
        return listeners(processes).anyMatch(listener -> listener.port() == options.webPort())
                ? ProgramPort.Owner.PROGRAM : ProgramPort.Owner.NOBODY;
    }

    @Override
    public Optional<String> portHint(Processes processes) {
        List<String> others = listeners(processes).map(ProcFiles.Listener::port).filter(port -> !expectedPorts.contains(port))
                .distinct().sorted().map(String::valueOf).toList();
        return others.isEmpty() ? Optional.empty() : Optional.of("the program listens on port " + String.join(", ", others)
                + "; it is Ready only when it listens on port " + options.webPort() + ", see the key 'port'");
    }

    private Stream<ProcFiles.Listener> listeners(Processes processes) {
        return ProcFiles.listenersAround(processes.leader().pid()).stream().filter(one -> !earlierListeners.contains(one));
    }

    @Override
    public Optional<String> explain(String output) {
        return ContainerErrors.ofExit(output, IdSpace.get().problem());
    }

    @Override
    public void cancel() {
        preparing.ifPresent(Container::kill);
    }

    @Override
    public Optional<ContainerHealth> health() {
        return health;
    }

    private record Started(Container container, Optional<ContainerHealth> health) implements Processes {

        @Override
        public long pid() {
            return container.pid();
        }

        @Override
        public Process leader() {
            return container.leader();
        }

        @Override
        public InputStream output() {
            return leader().getInputStream();
        }

        @Override
        public boolean isAlive() {
            return leader().isAlive();
        }

        @Override
        public void keepWatched() throws IOException {
            container.keepStopping();
        }

        @Override
        public void terminate() throws IOException {
            health.ifPresent(ContainerHealth::close);
            container.terminate();
        }

        @Override
        public void kill() {
            container.kill();
        }
    }
}
