package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares the starts of a static BusyBox as an image, and as a folder in a sandbox on the shared network. */
record ImageLoad(LaunchedCloud cloud, Path directory) {

    private static final String BUILD = """
            mkdir folder image
            cp /bin/busybox folder
            printf 'FROM scratch\\nCOPY busybox /\\n' > Dockerfile
            buildah --root "$PWD/store" --storage-driver vfs build -q -f Dockerfile -t oci-archive:image/busybox.tar folder
            """;
    private static final String CONF = """
            roles.server { kind = web, command = [./busybox, httpd, "-f", "-p", "$(PORT)"], instances = 0%s }
            roles.program { kind = worker, command = [./busybox, sleep, "3600"], instances = 0%s }
            """;
    private static final String IMAGE = ", image = ./busybox.tar";
    private static final List<String> SIDES = List.of("folder", "image");

    void measure(int starts, SpeedTable table) throws IOException, InterruptedException {
        Path sources = Files.createTempDirectory(directory, "images");
        if (new ProcessBuilder("sh", "-ec", BUILD).directory(sources.toFile()).inheritIO().start().waitFor() != 0) {
            throw new IOException("cannot build the image; install buildah and busybox-static");
        }
        Files.writeString(sources.resolve("folder/service.conf"), CONF.formatted("", ""));
        Files.writeString(sources.resolve("image/service.conf"), CONF.formatted(IMAGE + ", port = 8080", IMAGE));
        cloud.up();
        cloud.lazuli("project", "create", "boxed", "--no-network");
        for (String side : SIDES) {
            cloud.lazuli("deploy", sources.resolve(side).toString(), "--project", "boxed");
        }
        new SandboxLoad(cloud, directory).compareStarts(SIDES, List.of("server", "program"), "with an image", starts, table);
        cloud.remove();
    }
}
