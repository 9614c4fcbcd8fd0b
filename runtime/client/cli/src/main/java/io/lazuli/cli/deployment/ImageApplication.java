package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.compose.ComposeFile;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An application with images, as a command names it. {@link ImageDeployment} makes its package. */
sealed interface ImageApplication permits SingleImage, ComposeApplication, ImageFolder, DockerfileApplication {

    /** @param guessed whether other applications may well get the same name */
    record DefaultName(String name, boolean guessed) {}

    /**
     * What the cloud has told about the deployment and the images.
     *
     * @param formatLevel of the cloud; 0 if its release does not tell it
     */
    record Resolved(String name, Optional<Deployment> live, ImageLock lock, int formatLevel) {}

    /** It is empty for an application without images, and for a Dockerfile. No cloud is asked. */
    static Optional<ImageApplication> find(SourceRequest request) {
        Console console = request.console();
        ImageFlags.Arguments given = request.given();
        ImageFlags flags = request.imageFlags();
        Optional<Path> path = Optional.ofNullable(given.source()).filter(LocalPackage::isOwnPath).map(Path::of);
        String purpose = "one image, and '" + given.source() + "' is no archive of one";
        if (path.filter(Files::isRegularFile).filter(ComposeFile::isYaml).isPresent()) {
            flags.refuse(ImageFlags.OF_IMAGE, "one image; a compose file takes --web SERVICE:PORT");
            flags.refuseThoseOfImage(given, purpose);
            return Optional.of(new ComposeApplication(path.get(), request));
        }
        flags.refuse(ImageFlags.OF_COMPOSE, "a compose file, as in 'lazuli deploy compose.yaml'");
        Optional<ImageApplication> single = given.source() == null
                ? Optional.of(SingleImage.ofRegistry(flags, given.command()))
                : path.flatMap(file -> SingleImage.ofArchive(file, flags, given.command(), console));
        return single.or(() -> {
            Optional<ImageFolder> folder = path.filter(Files::isDirectory).flatMap(found -> ImageFolder.of(found, console));
            folder.ifPresent(any -> flags.refuseThoseOfImage(given, purpose));
            return folder;
        });
    }

    /** For messages. */
    String label();

    DefaultName defaultName();

    /** Whether it has a successor for this live role. */
    default boolean succeeds(String role) {
        return true;
    }

    /** The values of its {@code image} keys. */
    List<String> references();

    /** The names of the images that the cloud builds. Each has its {@link ImageLock#builtReference} among the references. */
    default Set<String> builtImages() {
        return Set.of();
    }

    /** It is empty for an image of a registry. The caller closes it. */
    Optional<ArchiveImage> archive(String reference);

    /** Whether {@link #serviceConf} fails without the live deployment. */
    default boolean needsLiveDeployment() {
        return false;
    }

    /** It comes before a build and before {@link #serviceConf}, unless no cloud is asked. */
    default void learn(Resolved cloud) {}

    /** Returns the text without the lock. What the command does not say stays as the live deployment has it. */
    String serviceConf(Optional<Deployment> live, ImageLock lock);

    PackageDraft files() throws IOException, PackingException;

    /** Adds what goes beside the package. */
    default void addTo(Overrides given, Optional<Deployment> live) {}

    /** Stores the secrets that {@link #addTo} has named and the project lacks. */
    default void storeSecrets(Console told) {}

    /** Takes those secrets out of the overrides instead. */
    default void markMissingSecrets(Overrides given) {}

    /** For a reference that a file in this folder has. */
    static Optional<ArchiveImage> archiveIn(Path folder, String reference, Console console) {
        return Optional.of(reference).filter(PackageDraft::namesArchive).map(path -> folder.resolve(path).normalize())
                .map(file -> Optional.of(file).filter(Files::exists)
                        .flatMap(found -> ArchiveImage.open(found, Optional.empty(), console))
                        .orElseThrow(() -> new CliException(file + " is no archive of an image; write one with 'docker save'")));
    }
}
