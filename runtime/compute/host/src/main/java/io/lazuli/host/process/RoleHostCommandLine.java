package io.lazuli.host.process;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.Context;
import com.typesafe.config.Config;
import io.lazuli.host.HostSettings.RoleHostSettings;
import io.lazuli.host.packages.FastStart;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.client.Trust;
import io.lazuli.packing.PackingException;
import io.lazuli.role.Role;
import io.lazuli.security.SharedKeySigner;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.storage.client.StorageClient;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.event.slf4j.Slf4jLogger;
import org.slf4j.Logger;

/** How a role host is started: the running node's Java, little memory beside the heap, only the jars that it needs. */
final class RoleHostCommandLine {

    private static final int METASPACE_MIB = 128;
    /** Each instance loads its own copy of the libraries. Pekko HTTP's client alone takes 5 MiB. */
    private static final int OWN_SYSTEM_METASPACE_MIB = 512;
    private static final int CODE_CACHE_MIB = 48;
    private static final int INITIAL_HEAP_MIB = 8;
    /** The young generation grows only in a full collection, and a small one is collected every few hundred commands. */
    private static final int INITIAL_BUSY_HEAP_MIB = 64;
    /** As for nodes, in {@code runtime/bin/lazuli}. The time of an entity goes to Pekko's deep calls. */
    private static final List<String> LESS_INLINING =
            List.of("-XX:MaxInlineLevel=6", "-XX:FreqInlineSize=120", "-XX:InlineSmallCode=1000");
    /** Hosts of entities follow their node's choice, since each command passes through much code. */
    private static final String HUGE_PAGES = "-XX:[+-]UseTransparentHugePages";
    /** Instances have virtual threads; so many of them can compute at the same time without keeping the others from running. */
    private static final int CARRIER_THREADS = 16;

    /** The JVM refuses an AOT cache beside these options. */
    private static final Pattern AOT_CONFLICT = Pattern.compile("-Xshare:|SharedArchiveFile|ClassList");
    /** Without its machine code a cache also fits another processor. */
    static final List<String> AOT_OPTIONS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-Xlog:aot*=off:stderr");

    /** One class of every jar that a role host may load classes from. */
    private static final List<Class<?>> ANCHORS = List.of(
            RoleHostMain.class, Role.class, NodeId.class, SharedKeySigner.class, StorageClient.class, Trust.class, Config.class,
            ActorSystem.class, org.apache.pekko.actor.Actor.class, Slf4jLogger.class, scala.Option.class, Logger.class,
            LoggerContext.class, Context.class, PackingException.class, InstanceKey.class);

    /** The same for persistence. By name, since this module is not compiled against all of them. */
    private static final List<String> PERSISTENCE_ANCHORS = List.of(
            "io.lazuli.support.link.Endpoint", "org.apache.pekko.persistence.Recovery", "org.apache.pekko.persistence.typed.PersistenceId",
            "org.apache.pekko.persistence.query.Offset", "org.apache.pekko.protobufv3.internal.MessageLite",
            "org.apache.pekko.stream.Graph", "org.apache.pekko.remote.RemoteScope", "org.reactivestreams.Publisher",
            "com.fasterxml.jackson.annotation.Nulls", "com.fasterxml.jackson.core.Versioned", "com.fasterxml.jackson.databind.Module",
            "com.fasterxml.jackson.datatype.jdk8.Jdk8Module", "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule");

    /** These jars come last, because an archive fits only a class path that begins with the one that it was recorded with. */
    private static final List<String> OWN_SYSTEM_ANCHORS =
            List.of("com.typesafe.sslconfig.ssl.SSLConfigSettings", "org.apache.pekko.stream.typed.javadsl.ActorFlow");

    private RoleHostCommandLine() {}

    static List<String> of(RoleHostSettings settings, int heapMib, RoleKind kind, boolean ownActorSystem) {
        int initialMib = kind == RoleKind.ENTITY || kind == RoleKind.WORKFLOW ? INITIAL_BUSY_HEAP_MIB : INITIAL_HEAP_MIB;
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMib + "m",
                "-Xms" + Math.min(initialMib, heapMib) + "m",
                "-XX:+UseSerialGC",
                "-XX:MaxMetaspaceSize=" + (ownActorSystem ? OWN_SYSTEM_METASPACE_MIB : METASPACE_MIB) + "m",
                "-XX:ReservedCodeCacheSize=" + CODE_CACHE_MIB + "m",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+DisplayVMOutputToStderr",
                // The JVM logs to standard output unless it is told otherwise, and that is for messages to the node.
                "-Xlog:disable",
                "-Xlog:all=warning,cds*=off:stderr",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:ErrorFile=hs_err.log",
                "-Djdk.virtualThreadScheduler.parallelism=" + Math.max(CARRIER_THREADS, Runtime.getRuntime().availableProcessors()),
                "-Dlogback.configurationFile=io/lazuli/host/process/logback-role-host.xml",
                "-Dstderr.encoding=UTF-8",
                "-Dfile.encoding=UTF-8",
                // Without it the JVM warns that Scala and Pekko use sun.misc.Unsafe.
                "--sun-misc-unsafe-memory-access=allow"));
        if (kind == RoleKind.ENTITY) {
            command.addAll(LESS_INLINING);
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.matches(HUGE_PAGES)).forEach(command::add);
        } else {
            command.addAll(FastStart.LATE_COMPILATION);
        }
        String sharing = sharingOption().orElse(null);
        if (sharing != null && settings.jvmOptions().stream().noneMatch(AOT_CONFLICT.asPredicate())) {
            command.add(sharing);
            if (sharing.startsWith("-XX:AOT")) {
                command.addAll(AOT_OPTIONS);
            }
        }
        command.addAll(settings.jvmOptions());
        String classPath = settings.classPath().isEmpty() ? classPath(ownActorSystem) : settings.classPath();
        command.addAll(List.of("-cp", classPath, RoleHostMain.class.getName()));
        return command;
    }

    /** The files that a command of {@link #of} names: the class path and the archive. */
    static List<Path> filesOf(List<String> command) {
        Stream<String> archive = sharingOption().map(RoleHostCommandLine::archiveOf).stream();
        Stream<String> classPath = Arrays.stream(command.get(command.size() - 2).split(File.pathSeparator))
                .map(entry -> entry.endsWith("/*") ? entry.substring(0, entry.length() - 1) : entry);
        return Stream.concat(archive, classPath).filter(path -> path.startsWith("/")).map(Path::of).toList();
    }

    /** The jars that every role host has. */
    static Stream<Path> commonJars() {
        return Stream.concat(ANCHORS.stream().map(RoleHostCommandLine::jarOf), jarsOf(PERSISTENCE_ANCHORS));
    }

    /** The archive may be recorded while the node runs. */
    private static Optional<String> sharingOption() {
        return Optional.ofNullable(System.getProperty(FastStart.SHARING_PROPERTY))
                .filter(option -> new File(archiveOf(option)).exists());
    }

    private static String archiveOf(String option) {
        return option.substring(option.indexOf('=') + 1);
    }

    private static String classPath(boolean ownActorSystem) {
        return Stream.concat(commonJars(), ownActorSystem ? jarsOf(OWN_SYSTEM_ANCHORS) : Stream.empty())
                .map(Path::toString).distinct().collect(Collectors.joining(File.pathSeparator));
    }

    private static Stream<Path> jarsOf(List<String> anchors) {
        return anchors.stream().map(name -> jarOf(Class.forName(RoleHostMain.class.getModule(), name)));
    }

    static Path jarOf(Class<?> anchor) {
        try {
            return Path.of(anchor.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("no path: " + anchor.getProtectionDomain().getCodeSource().getLocation(), e);
        }
    }
}
