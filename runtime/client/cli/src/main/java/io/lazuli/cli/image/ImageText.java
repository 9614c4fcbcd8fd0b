package io.lazuli.cli.image;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.stream.Collectors;

/** Shows images to people. */
public final class ImageText {

    private static final int SHORT_DIGEST_CHARS = "sha256:".length() + 12;

    private ImageText() {}

    /** One line for each role that has an image. */
    public static List<String> of(Deployment deployment) {
        return deployment.roles().stream().filter(role -> role.image() != null)
                .map(role -> deployment.name() + "/" + role.name() + " has the image " + of(role.image()) + ".").toList();
    }

    public static String of(Deployment.Image image) {
        return withoutDigest(image.reference()) + " (" + shortDigest(image.digest()) + ")";
    }

    static String list(ImageApi.Images all) {
        if (all.images().isEmpty()) {
            return "There are no images. 'lazuli deploy --image REFERENCE' deploys one.";
        }
        Table table = new Table("IMAGE", "DIGEST", "PLATFORMS", "SIZE", "USED BY");
        all.images().forEach(image -> table.row(withoutDigest(image.reference()), shortDigest(image.digest()),
                String.join(",", image.architectures()), ByteCount.of(image.sizeBytes()),
                image.uses().stream().map(ImageText::use).collect(Collectors.joining(", "))
                        + (image.damaged() ? "; damaged, so deploy it again" : "")));
        return table + "\nTogether " + ByteCount.of(all.sizeBytes()) + "; a shared layer counts once.";
    }

    private static String use(ImageApi.Use use) {
        String versions = use.versions().stream().map(version -> "v" + version).collect(Collectors.joining(" "));
        return use.current() ? use.deployment() : use.deployment() + " (" + (versions.isEmpty() ? "a run" : versions) + ")";
    }

    private static String withoutDigest(String reference) {
        return reference.replaceFirst("@sha256:.*", "");
    }

    private static String shortDigest(String digest) {
        return digest.substring(0, Math.min(digest.length(), SHORT_DIGEST_CHARS));
    }
}
