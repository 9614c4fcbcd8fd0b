package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A folder whose {@code service.conf} names images. */
record ImageFolder(Path folder, String text, List<String> references, Console console) implements ImageApplication {

    static Optional<ImageFolder> of(Path folder, Console console) {
        return LocalPackage.packing(folder.toString(), () -> {
            String text = PackageDraft.serviceConf(folder).orElse("");
            List<String> references = text.contains("image") ? ImageLock.references(text) : List.of();
            return references.isEmpty() ? Optional.empty() : Optional.of(new ImageFolder(folder, text, references, console));
        });
    }

    void refuseBuildCommand() throws PackingException {
        if (ServiceConfText.parse(text, label()).containsKey(BuildNeed.COMMAND_KEY)) {
            throw new PackingException("service.conf has 'build', but a folder that names images is not built; run that command "
                    + "yourself and add --no-build, or deploy the roles with images from a folder of their own");
        }
    }

    @Override
    public String label() {
        return folder.toString();
    }

    @Override
    public DefaultName defaultName() {
        return new DefaultName(ProjectName.ofDeployment(folder.toAbsolutePath().normalize()), false);
    }

    @Override
    public Optional<ArchiveImage> archive(String reference) {
        return ImageApplication.archiveIn(folder, reference, console);
    }

    @Override
    public String serviceConf(Optional<Deployment> live, ImageLock lock) {
        return text;
    }

    @Override
    public PackageDraft files() throws IOException, PackingException {
        return PackageDraft.ofFolder(folder, references);
    }
}
