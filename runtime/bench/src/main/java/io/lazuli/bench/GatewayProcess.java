package io.lazuli.bench;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewayLocation;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.kernel.Clock;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A gateway alone in a JVM, before one origin. It ends with its standard input. */
final class GatewayProcess {

    static final String LOOPBACK = "127.0.0.1";

    /** As {@code lazuli up} starts a node on a small machine. */
    private static final List<String> NODE_OPTIONS = List.of(
            "-XX:+UseSerialGC", "-Xms160m", "-Xmn96m", "-Xmx512m", "-XX:+ExitOnOutOfMemoryError", "-XX:+PerfDisableSharedMem",
            "-XX:MaxInlineLevel=6", "-XX:FreqInlineSize=120", "-XX:InlineSmallCode=1000",
            "-Dio.netty.allocator.lowMemory=false",
            "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED");

    private GatewayProcess() {}

    /** Starts a JVM like that of a node, with this class path. More options and the main class are to be added. */
    static List<String> java() {
        List<String> command = new ArrayList<>(NODE_OPTIONS);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        return command;
    }

    static List<String> command(int port, int originPort, int eventLoops, Path logDirectory, List<String> options) {
        List<String> command = java();
        command.addAll(options);
        command.addAll(List.of(
                "-Dlazuli.gateway.event-loops=" + eventLoops, "-Dlazuli.log.dir=" + logDirectory,
                GatewayProcess.class.getName(), "" + port, "" + originPort));
        return command;
    }

    public static void main(String[] args) throws IOException {
        GatewayLocation location = new GatewayLocation("bench", "bench", LOOPBACK, Integer.parseInt(args[0]), 0, "", false);
        WebInstance origin =
                new WebInstance(new InstanceKey("bench", "web", 0), LOOPBACK, Integer.parseInt(args[1]), InstanceState.READY, "");
        Config config = ConfigFactory.load();
        try (ClientPorts ports = new ClientPorts(config, new CloudTls(TlsSettings.of(config), LOOPBACK, Clock.system()));
                Gateway gateway = Gateway.start(GatewaySettings.of(config, ports.of("gateway"), Optional.empty()), location,
                        Clock.system(), Optional::empty).toCompletableFuture().join()) {
            gateway.update(List.of(new WebRoleInfo("bench", "web", List.of(Route.parse(LOOPBACK)), "")), List.of(origin));
            gateway.listen().toCompletableFuture().join();
            System.in.readAllBytes();
        }
    }
}
