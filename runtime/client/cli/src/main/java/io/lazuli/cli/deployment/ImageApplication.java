package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.admin.AdminClient;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** An application with images, as a command names it. {@link ImageDeployment} makes its package. */
sealed interface ImageApplication permits SingleImage, ComposeApplication, ImageFolder {

    /** @param guessed whether other applications may well get the same name */
    record DefaultName(String name, boolean guessed) {}

    /** It is empty for an application without images. No cloud is asked. */
    static Optional<ImageApplication> find(ImageFlags.Arguments given, ImageFlags flags, OverrideOptions overrides,
            Map<String, String> environment, Console console) {
        Optional<Path> path = Optional.ofNullable(given.source()).filter(LocalPackage::isOwnPath).map(Path::of);
        boolean compose = path.filter(Files::isRegularFile).filter(ComposeFile::isYaml).isPresent();
        if (!compose) {
            flags.refuse(ImageFlags.OF_COMPOSE, "a compose file, as in 'lazuli deploy compose.yaml'");
            Optional<ImageApplication> single = given.source() == null
                    ? Optional.of(SingleImage.ofRegistry(flags, given.command()))
                    : path.flatMap(file -> SingleImage.ofArchive(file, flags, given.command(), console));
            if (single.isPresent()) {
                return single;
            }
        }
        String purpose = "one image, and '" + given.source() + "' " + (path.isEmpty()
                ? "is no file; write --image REFERENCE [-- COMMAND] for one of a registry" : "is no archive of one");
        flags.refuse(ImageFlags.OF_IMAGE, compose ? "one image; a compose file takes --web SERVICE:PORT" : purpose);
        if (!given.command().isEmpty()) {
            throw new CliException("a command after -- is only for " + purpose);
        }
        return compose
                ? Optional.of(new ComposeApplication(path.get(), flags, environment, overrides.takeEnvFiles(), console))
                : path.filter(Files::isDirectory).flatMap(folder -> ImageFolder.of(folder, console));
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

    /** It is empty for an image of a registry. The caller closes it. */
    Optional<ArchiveImage> archive(String reference);

    /** Whether {@link #serviceConf} fails without the live deployment. */
    default boolean needsLiveDeployment() {
        return false;
    }

    /** Returns the text without the lock. What the command does not say stays as the live deployment has it. */
    String serviceConf(Optional<Deployment> live, ImageLock lock);

    PackageDraft files() throws IOException, PackingException;

    /** Adds what goes beside the package. */
    default void addTo(Overrides given, Optional<Deployment> live, Supplier<AdminClient> admin) {}

    /** For a reference that a file in this folder has. */
    static Optional<ArchiveImage> archiveIn(Path folder, String reference, Console console) {
        return Optional.of(reference).filter(PackageDraft::namesArchive).map(path -> folder.resolve(path).normalize())
                .map(file -> Optional.of(file).filter(Files::exists)
                        .flatMap(found -> ArchiveImage.open(found, Optional.empty(), console))
                        .orElseThrow(() -> new CliException(file + " is no archive of an image; write one with 'docker save'")));
    }
}
