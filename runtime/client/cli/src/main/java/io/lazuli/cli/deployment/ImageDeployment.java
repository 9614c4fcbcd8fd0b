package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.ifReachable;
import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.image.ImageApi;
import io.lazuli.api.image.PullApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.image.ImageOrigin;
import io.lazuli.cli.image.RegistryImage;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.Packed;
import io.lazuli.packing.image.ImageLock;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the package of an application with images, and brings those into the cloud. */
final class ImageDeployment implements DeploySource.Packable, Closeable {

    /** Stands for an image that is not built yet. */
    static final String UNBUILT_DIGEST = "sha256:" + "0".repeat(64);

    private final ImageApplication application;
    private final Optional<DefaultName> givenName;
    private final Console console;
    private final Supplier<AdminClient> admin;
    private final Map<String, ImageOrigin> origins = new TreeMap<>();
    private final Map<String, ImageLock.Entry> built = new TreeMap<>();
    private String secretOfBases = "";
    private Optional<Deployment> live = Optional.empty();
    private ImageLock lock = ImageLock.NONE;
    private DefaultName target;
    private LocalPackage local;

    ImageDeployment(ImageApplication application, SourceRequest request) {
        this.application = application;
        this.givenName = request.givenName();
        this.console = request.console();
        this.admin = request.command()::admin;
        try {
            open(request.imageFlags().registrySecret);
        } catch (CliException e) {
            close();
            throw e;
        }
    }

    private void open(String secret) {
        if (secret.contains(":")) {
            throw new CliException("--registry-secret takes a name; store USER:PASSWORD with 'lazuli secret set NAME'");
        }
        List<String> pulled = new ArrayList<>();
        application.builtImages().forEach(image -> built.put(ImageLock.builtReference(image),
                new ImageLock.Entry(UNBUILT_DIGEST, Map.of("amd64", UNBUILT_DIGEST), List.of(), List.of())));
        application.references().stream().filter(reference -> !built.containsKey(reference))
                .forEach(reference -> application.archive(reference)
                        .ifPresentOrElse(archive -> origins.put(reference, archive), () -> pulled.add(reference)));
        // One password must not reach several registries. With the suffix, a node takes only a secret that names its hosts.
        boolean several = pulled.stream().map(reference -> RegistryImage.parse(reference).registry()).distinct().count()
                > (built.isEmpty() ? 1 : 0);
        String scoped = several && !secret.isEmpty() && !secret.contains("@")
                ? secret + PullApi.FOR_SEVERAL_REGISTRIES : secret;
        pulled.forEach(reference -> origins.put(reference, new RegistryImage(reference, scoped, console)));
        secretOfBases = scoped;
    }

    /** For the images from which a build starts. Their registries may be others than those of the pulled images. */
    String secretOfBases() {
        return secretOfBases;
    }

    void useBuilt(Map<String, BuildApi.Image> images) {
        images.forEach((name, image) -> built.put(ImageLock.builtReference(name),
                new ImageLock.Entry(image.digest(), image.manifests(), image.volumes(), image.exposedPorts())));
    }

    @Override
    public LocalPackage local() {
        if (local == null) {
            resolve();
            String conf = lock.addedTo(application.serviceConf(live, lock));
            Packed packed = LocalPackage.packing(application.label(),
                    () -> application.files().pack(conf, LocalPackage.scratch()));
            packed.file().toFile().deleteOnExit();
            packed.notes().forEach(console::note);
            local = new LocalPackage(Path.of(name()), packed, false);
        }
        return local;
    }

    /** The {@code service.conf}, with the keys that would go beside it as comments. */
    @Override
    public String preview() {
        if (application.needsLiveDeployment()) {
            resolve();
        }
        Overrides beside = new Overrides(false);
        addBeside(beside);
        return application.serviceConf(live, lock)
                + beside.keys().stream().map(key -> "# Set by hand: " + key + "\n").collect(Collectors.joining());
    }

    void resolve() {
        target = givenName.orElseGet(application::defaultName);
        AdminClient client = admin.get();
        ImageApi.Support support =
                Lookup.requireSupport("runs no images", () -> ifReachable(() -> client.call(ImageApi.SUPPORT)));
        live = Lookup.found(() -> ifReachable(() -> client.call(DeploymentApi.SHOW, new OfDeployment(name()))));
        if (target.guessed() && live.isPresent() && !isSameApplication(live.get())) {
            throw DeployCommand.wouldReplace(application.label(), live.get());
        }
        Map<String, ImageLock.Entry> entries = new TreeMap<>(built);
        origins.forEach((reference, origin) -> entries.put(reference, origin.resolve(client, name(), support)));
        lock = new ImageLock(entries);
        application.learn(
                new ImageApplication.Resolved(name(), live, lock, Objects.requireNonNullElse(support.formatLevel(), 0)));
    }

    /** Whether each live role stays and has one of the images, in any version. */
    private boolean isSameApplication(Deployment existing) {
        Set<String> repositories =
                application.references().stream().map(ImageDeployment::repository).collect(Collectors.toSet());
        return existing.roles().stream().allMatch(role -> application.succeeds(role.name()) && role.image() != null
                && repositories.contains(repository(role.image().reference())));
    }

    private static String repository(String reference) {
        return reference.replaceFirst("@sha256:.*", "").replaceFirst(":[^/]*$", "")
                .replaceFirst("^(docker\\.io/)?(library/)?", "");
    }

    private String name() {
        return target.name();
    }

    /** Another application may take a guessed name while the layers move. */
    @Override
    public DefaultName target(AdminClient client, String digest) {
        return new DefaultName(name(), target.guessed() && live.isEmpty());
    }

    @Override
    public void addTo(Overrides given) {
        addBeside(given);
        application.markMissingSecrets(given);
    }

    private void addBeside(Overrides given) {
        application.addTo(given, live);
        lock.images().values().stream().flatMap(image -> image.volumes().stream())
                .forEach(path -> given.keys().replaceAll(key -> VolumeFlags.forImageVolume(key, path)));
    }

    @Override
    public Optional<String> store(AdminClient client, Overrides given, Console told) {
        LocalPackage withLock = local();
        addBeside(given);
        Optional<String> digest = PackageSender.send(client, console, withLock);
        storeImages(told);
        // The cloud may drop the package while the layers move.
        PackageSender.send(client, console, withLock);
        application.storeSecrets(told);
        return digest;
    }

    private void storeImages(Console told) {
        AdminClient client = admin.get();
        origins.forEach((reference, origin) -> {
            ImageOrigin.Transfer transfer = origin.store(client, name());
            console.clearProgress();
            told.print(reference + " is " + lock.images().get(reference).digest() + ": " + transfer.text() + ".");
        });
    }

    /** Names the volumes that the cloud has made of the images' {@code VOLUME} paths. */
    @Override
    public void printOutcome(Console told) {
        if (lock.images().values().stream().allMatch(image -> image.volumes().isEmpty())) {
            return;
        }
        for (Deployment.Role role : patiently(() -> admin.get().call(DeploymentApi.SHOW, new OfDeployment(name()))).roles()) {
            List<String> declared = Optional.ofNullable(role.image()).map(image -> lock.images().get(image.reference()))
                    .map(ImageLock.Entry::volumes).orElse(List.of());
            Stream.ofNullable(role.volumes()).flatMap(List::stream).filter(volume -> declared.contains(volume.path()))
                    .filter(volume -> volume.name().equals(ImageLock.volumeName(volume.path())))
                    .forEach(volume -> told.print("The image's VOLUME " + volume.path() + " is the volume '" + volume.name()
                            + "' of " + role.name() + "."));
        }
    }

    @Override
    public void close() {
        origins.values().forEach(ImageOrigin::close);
        if (local != null) {
            local.close();
        }
    }
}
