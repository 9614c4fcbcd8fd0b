package io.lazuli.host.packages;

import io.lazuli.security.SigningKey;
import io.lazuli.spec.conf.ProgramVariables;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The AOT cache of a servlet container, and the program that records it. That runs a WAR without code of its own, so all
 * projects can share the cache.
 */
public final class ServletArchive {

    static final String OPTION = "-XX:AOTCache=";

    private static final long TIMEOUT_MILLIS = 120_000;
    private static final long POLL_MILLIS = 100;
    private static final int EXIT_BY_SIGTERM = 143;
    private static final String LOOPBACK = "127.0.0.1";
    /** The container is its own storage: this file is the empty list of its sessions. */
    private static final String SESSIONS_FILE = "account/sessions";
    /** Without its machine code a cache also fits another processor. */
    private static final List<String> RECORD_OPTIONS = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:-UsePerfData",
            "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

    private ServletArchive() {}

    /**
     * Empty unless it is as new as all its jars.
     *
     * @param roleHostOption the JVM option for the archive of role hosts, which is in the same directory
     */
    static Optional<Path> find(String roleHostOption, ServletApi api, List<Path> jars) {
        if (!roleHostOption.startsWith(OPTION)) {
            return Optional.empty();
        }
        File archive =
                Path.of(roleHostOption.substring(OPTION.length())).resolveSibling("servlet-" + api.word() + ".aot").toFile();
        return archive.canRead() && jars.stream().allMatch(jar -> jar.toFile().lastModified() <= archive.lastModified())
                ? Optional.of(archive.toPath()) : Optional.empty();
    }

    /** @param args the archive to write, a directory for scratch files, and {@code javax} or {@code jakarta} */
    public static void main(String[] args) throws IOException, InterruptedException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
            port = free.getLocalPort();
        }
        URI url = URI.create("http://" + LOOPBACK + ":" + port + "/");
        Process container = start(Path.of(args[0]).toAbsolutePath(), Path.of(args[1]).toAbsolutePath(),
                ServletApi.valueOf(args[2].toUpperCase(Locale.ROOT)), url);
        try {
            CompletableFuture.delayedExecutor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).execute(() -> kill(container));
            while (container.isAlive() && !answers(url.resolve(SESSIONS_FILE))) {
                Thread.sleep(POLL_MILLIS);
            }
            container.destroy();
            if (container.waitFor() != EXIT_BY_SIGTERM) {
                throw new IOException("the servlet container exited with code " + container.exitValue());
            }
        } finally {
            kill(container);
        }
    }

    private static Process start(Path archive, Path scratch, ServletApi api, URI url) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:AOTCacheOutput=" + archive, "-Djava.io.tmpdir=" + scratch));
        command.addAll(RECORD_OPTIONS);
        command.addAll(ServletContainer.COMPILER_OPTIONS);
        command.addAll(ServletContainer.of(api, writeWar(scratch), TIMEOUT_MILLIS, Optional.of("sessions/web")).arguments());
        ProcessBuilder builder = new ProcessBuilder(command).directory(scratch.toFile()).inheritIO();
        builder.environment().keySet().removeAll(JavaOptions.VARIABLES);
        builder.environment().putAll(Map.of("HOST", LOOPBACK, "PORT", Integer.toString(url.getPort()), ProgramVariables.STORAGE,
                "AccountName=account;AccountKey=" + Base64.getEncoder().encodeToString(new byte[SigningKey.MIN_KEY_BYTES])
                        + ";BlobEndpoint=" + url.resolve("account")));
        return builder.start();
    }

    /** It has a library, so that the container scans classes. Any jar will do. */
    private static Path writeWar(Path scratch) throws IOException {
        Path war = scratch.resolve("rehearsal.war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("WEB-INF/lib/library.jar"));
            Files.copy(ServletContainer.ownJar(), zip);
            zip.putNextEntry(new ZipEntry(SESSIONS_FILE));
            zip.write("<EnumerationResults><Blobs/></EnumerationResults>".getBytes(StandardCharsets.UTF_8));
        }
        return war;
    }

    private static boolean answers(URI url) throws IOException {
        try (InputStream answer = url.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return answer.readAllBytes().length > 0;
        } catch (ConnectException notYet) {
            return false;
        }
    }

    /** A second JVM below it writes the cache. */
    private static void kill(Process container) {
        if (container.isAlive()) {
            container.descendants().forEach(ProcessHandle::destroyForcibly);
            container.destroyForcibly();
        }
    }
}
