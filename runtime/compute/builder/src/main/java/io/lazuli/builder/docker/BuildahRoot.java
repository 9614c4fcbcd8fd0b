package io.lazuli.builder.docker;

import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.dockerfile.BuildahScript;
import io.lazuli.packing.image.ImageConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the container in which buildah runs: copies of it, of a shell and of their libraries, and no more of the node. */
record BuildahRoot(Path directory) implements UnpackedImage {

    static final String PROGRAM = "/buildah";
    static final String STORAGE = "/storage";
    /** It goes with the build, because some versions leave copies of secrets there. */
    static final String TEMPORARY = "/temporary";
    /** Where earlier and later versions keep the directories of cache mounts. */
    static final List<String> CACHE_MOUNTS = List.of(TEMPORARY + "/buildah-cache", TEMPORARY + "/buildah-cache-0");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern LIBRARY = Pattern.compile("(?m)(?:^\\s+|=> )(/\\S+)");
    /** For {@code ADD} with an address. */
    private static final List<String> PUBLIC_ROOTS =
            List.of("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem");
    private static final Map<String, String> FILES = Map.of(
            "/etc/passwd", "root:x:0:0::/root:/bin/sh\n", "/etc/group", "root:x:0:\n", "/etc/subuid", "", "/etc/subgid", "",
            "/etc/containers/registries.conf", "",
            "/etc/containers/policy.json", """
                    {"default": [{"type": "reject"}], "transports": {"dir": {"": [{"type": "insecureAcceptAnything"}]},
                      "containers-storage": {"": [{"type": "insecureAcceptAnything"}]}}}
                    """,
            "/etc/containers/containers.conf", """
                    [containers]
                    default_capabilities = ["AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD",
                      "NET_BIND_SERVICE", "NET_RAW", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"]
                    [network]
                    network_backend = "netavark"
                    """,
            // It looks for this program, but a chroot has no network to set up.
            "/usr/libexec/podman/netavark", "");

    /** Fills an empty directory. It blocks. */
    static BuildahRoot write(Buildah buildah, Path directory) throws IOException {
        BuildahRoot root = new BuildahRoot(directory.toAbsolutePath());
        // A program may look for its libraries from its own path.
        root.copyPrograms(List.of(buildah.program().toString(), "/bin/sh"));
        root.copy(PUBLIC_ROOTS);
        Files.createSymbolicLink(root.place(PROGRAM), buildah.program());
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.setPosixFilePermissions(Files.writeString(root.place(file.getKey()), file.getValue()),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        for (String empty : List.of("root", "run", "tmp", "var/tmp")) {
            Files.createDirectories(directory.resolve(empty));
        }
        OwnedFiles.chownTree(directory, 0, 0);
        return root;
    }

    /** Makes the root of the stages that apply symbolic modes. It blocks. */
    static void writeTools(Path directory) throws IOException {
        new BuildahRoot(directory.toAbsolutePath())
                .copyPrograms(BuildahScript.PROGRAMS.stream().map(name -> "/bin/" + name).toList());
    }

    /** With their libraries. */
    private void copyPrograms(List<String> programs) throws IOException {
        // ldd fails for a static program.
        String linked = SystemTool.run(
                Stream.concat(Stream.of("/bin/sh", "-c", "ldd \"$@\" || [ $? = 1 ]", "sh"), programs.stream()).toList(), TIMEOUT);
        copy(LIBRARY.matcher(linked).results().map(found -> found.group(1)).distinct().toList());
        copy(programs);
        copy(List.of("/etc/ld.so.cache"));
    }

    private void copy(List<String> paths) throws IOException {
        for (String path : paths) {
            if (Files.isReadable(Path.of(path))) {
                Files.copy(Path.of(path), place(path), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path place(String path) throws IOException {
        Path file = Path.of(directory.toString(), Path.of(path).normalize().toString());
        Files.createDirectories(file.getParent());
        return file;
    }

    @Override
    public ImageConfig config() {
        return new ImageConfig(List.of(), List.of(), Map.of(), "", "", "", List.of(), List.of(), ImageConfig.HealthCheck.NONE);
    }

    @Override
    public List<Path> layers() {
        return List.of(directory);
    }

    @Override
    public void close() {}
}
