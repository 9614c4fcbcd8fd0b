package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.typesafe.config.ConfigFactory;
import io.lazuli.host.ResourceSettings;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.Isolation;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;

/** What the tests of programs share. */
final class Programs {

    static final Duration PATIENCE = Duration.ofSeconds(120);
    static final String HOST = "127.0.0.1";
    static final StorageAccess STORAGE =
            new StorageAccess("Key=a;b", List.of(URI.create("http://127.0.0.1:1/a")), "a", "A".repeat(32));

    private Programs() {}

    static RunVolumes noVolumes(CodeSpec code, Path directory) {
        InstanceSpec spec = new InstanceSpec(code.key(), 1, "", code.kind(), "", Isolation.PROCESS, Map.of(), 0, 0);
        return new ProgramVolumes(InstanceVolumes.NONE, directory).open(spec, code, reason -> { });
    }

    static NodeResources room(Path directory) {
        return new NodeResources(ResourceSettings.of(ConfigFactory.load()), directory);
    }

    /** An executable jar that answers {@code /NAME} with that variable, unless the variable {@code MODE} says otherwise. */
    static RoleJarBuilder server() {
        return new RoleJarBuilder().entry("META-INF/MANIFEST.MF", "Main-Class: Server\n".getBytes(UTF_8)).source("Server", """
                public class Server {
                    public static void main(String[] arguments) throws Exception {
                        String mode = String.valueOf(System.getenv("MODE"));
                        if (mode.equals("exit")) System.exit(3);
                        if (mode.equals("hungry")) System.exit(new byte[64 << 20].length);
                        int port = mode.equals("astray") ? 0 : Integer.parseInt(System.getenv("PORT"));
                        var address = new java.net.InetSocketAddress(System.getenv("HOST"), port);
                        var server = com.sun.net.httpserver.HttpServer.create(address, 0);
                        server.createContext("/", exchange -> {
                            String value = System.getenv(exchange.getRequestURI().getPath().substring(1));
                            exchange.sendResponseHeaders(200, 0);
                            exchange.getResponseBody().write(String.valueOf(value).getBytes());
                            exchange.close();
                        });
                        server.start();
                    }
                }""");
    }

    static String variable(int port, String name) throws IOException {
        try (InputStream in = URI.create("http://" + HOST + ":" + port + "/" + name).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** A zombie counts as dead: it has no command any more. */
    static void awaitDeath(TestProbe<?> probe, ProcessHandle process) {
        probe.awaitAssert(PATIENCE, () -> {
            assertFalse(process.isAlive() && process.info().command().isPresent(), process.info().toString());
            return null;
        });
    }
}
