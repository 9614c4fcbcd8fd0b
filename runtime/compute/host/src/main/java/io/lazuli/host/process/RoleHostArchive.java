package io.lazuli.host.process;

import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.HostSettings.RoleHostSettings;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.link.LinkAddress;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.security.SigningKey;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The program that records the archive of role hosts. It acts as the node of one role host, which runs a
 * {@link RehearsedRole} and records an AOT cache, or lists the classes from which a second JVM writes an archive.
 * The archive is whole only if the exit code is 0.
 */
public final class RoleHostArchive {

    private static final long TIMEOUT_MILLIS = 120_000;
    private static final long LOG_BYTES = 1 << 20;
    private static final String CLASS_LIST = "classes.list";
    private static final String LOOPBACK = "127.0.0.1";
    private static final InstanceKey KEY = new InstanceKey("rehearsal", "web", 0);

    private RoleHostArchive() {}

    /** @param args the archive to write, a directory for scratch files, and {@code aot} for an AOT cache */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path scratch = Path.of(args[1]).toAbsolutePath();
        if (args.length > 2 && args[2].equals("aot")) {
            // With profiles in the cache each start would compile what only starts run.
            rehearse(Stream.concat(RoleHostCommandLine.AOT_OPTIONS.stream(),
                    Stream.of("-XX:-AOTRecordTraining", "-XX:AOTCacheOutput=" + Path.of(args[0]).toAbsolutePath())).toList(),
                    scratch);
            return;
        }
        rehearse(List.of("-XX:DumpLoadedClassList=" + CLASS_LIST), scratch);
        Process dump = start(List.of(
                "-Xshare:dump", "-XX:SharedClassListFile=" + CLASS_LIST,
                "-XX:SharedArchiveFile=" + Path.of(args[0]).toAbsolutePath(),
                "-XX:+AOTClassLinking"), scratch);
        dump.getInputStream().transferTo(System.out);
        awaitSuccess(dump);
    }

    static void rehearse(List<String> jvmOptions, Path scratch) throws IOException, InterruptedException {
        Process host = start(jvmOptions, scratch);
        try {
            use(host, scratch);
            awaitSuccess(host);
        } finally {
            host.destroyForcibly();
        }
    }

    /** It is killed at the timeout, which ends every wait for it. */
    private static Process start(List<String> jvmOptions, Path scratch) throws IOException {
        RoleHostSettings settings = new RoleHostSettings(TIMEOUT_MILLIS, TIMEOUT_MILLIS, TIMEOUT_MILLIS, "", jvmOptions);
        Process jvm = new ProcessBuilder(RoleHostCommandLine.of(settings, PackageLimits.DEFAULT_MEMORY_MIB, RoleKind.WEB, false))
                .directory(scratch.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        CompletableFuture.delayedExecutor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).execute(jvm::destroyForcibly);
        return jvm;
    }

    private static void awaitSuccess(Process jvm) throws IOException, InterruptedException {
        if (jvm.waitFor() != 0) {
            throw new IOException("the JVM exited with code " + jvm.exitValue());
        }
    }

    private static void use(Process host, Path scratch) throws IOException {
        URI url;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
            url = URI.create("http://" + LOOPBACK + ":" + free.getLocalPort() + "/");
        }
        try (Writer toHost = host.outputWriter(StandardCharsets.UTF_8)) {
            for (RoleHostMessage order : orders(url, scratch)) {
                toHost.write(RoleHostLine.write(order) + "\n");
            }
            toHost.flush();
            awaitReady(new LineReader(host.getInputStream(), RoleHostLine.MAX_LINE_BYTES));
            try (InputStream answer = url.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                answer.readAllBytes();
            }
        }
    }

    private static List<RoleHostMessage> orders(URI url, Path scratch) {
        String key = Base64.getEncoder().encodeToString(new byte[SigningKey.MIN_KEY_BYTES]);
        StorageAccess storage = new StorageAccess("", List.of(url.resolve("account")), "account", key);
        RoleJars jars = new RoleJars(RoleHostCommandLine.jarOf(RehearsedRole.class), List.of());
        return List.of(
                new RoleHostMessage.Configure(
                        ProcessHandle.current().pid(), scratch, LOG_BYTES, TIMEOUT_MILLIS, storage,
                        new QueueSettings(TIMEOUT_MILLIS, 1, TIMEOUT_MILLIS, TIMEOUT_MILLIS)),
                new RoleHostMessage.Peers(List.of(new PeerInfo(KEY, "node", InstanceState.STARTING))),
                new RoleHostMessage.StartCode(new CodeSpec(
                        KEY, 1, 1, RoleKind.WEB, RehearsedRole.class.getName(), Map.of(), TIMEOUT_MILLIS, TIMEOUT_MILLIS, jars,
                        RoleOptions.NONE, PackageLimits.DEFAULT_MEMORY_MIB,
                        new CodePlace(LOOPBACK, url.getPort(), scratch, url.resolve("rehearsal/"), LinkAddress.NONE))));
    }

    private static void awaitReady(LineReader fromHost) throws IOException {
        for (String line = fromHost.next(); line != null; line = fromHost.next()) {
            RoleHostMessage said = RoleHostLine.read(line).orElse(null);
            if (said instanceof RoleHostMessage.CodeReady) {
                return;
            }
            if (said instanceof RoleHostMessage.CodeEnded ended) {
                throw new IOException("the role has failed: " + ended.error());
            }
        }
        throw new IOException("the role host has ended before its role was ready");
    }
}
