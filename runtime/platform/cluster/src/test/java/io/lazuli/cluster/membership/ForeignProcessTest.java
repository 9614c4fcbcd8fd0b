package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewayLocation;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.files.SystemErrors;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A node judges rightly in a process whose C library speaks German, and whose JVM sees another number of cores. */
class ForeignProcessTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int CORES_OF_THE_JVM = 1_001;
    private static final long PATIENCE_SECONDS = 120;
    private static final long POLL_NANOS = 10_000_000;

    @TempDir
    private Path directory;

    @Test
    void allCoresOfTheKernelsListCount() throws IOException {
        assertEquals(33, MachineLoad.cores(Files.writeString(directory.resolve("present"), "0-15,20,32-47\n")));
        assertEquals(Runtime.getRuntime().availableProcessors(), MachineLoad.cores(directory.resolve("missing")));
    }

    /** Where the C library has no German texts, the process speaks English. Its output tells which. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void portsDisksAndLoadAreJudgedAlikeInAnyLanguageAndContainer() throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=" + CORES_OF_THE_JVM, "-cp", System.getProperty("java.class.path"),
                Checks.class.getName()).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("LANGUAGE", "de");
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(2 * PATIENCE_SECONDS, TimeUnit.SECONDS), "the process has not ended");
            assertEquals(0, process.exitValue(), "see the output above");
        } finally {
            process.destroyForcibly();
            System.out.print(new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
        }
    }

    static final class Checks {

        private Checks() {}

        public static void main(String[] arguments) throws Exception {
            assertTrue(MachineLoad.cores() < CORES_OF_THE_JVM, "the machine's load is divided by the JVM's cores");
            fullDisk();
            closedPort();
            takenPort();
        }

        private static void fullDisk() throws IOException {
            try (OutputStream full = new FileOutputStream("/dev/full")) {
                IOException noSpace = assertThrows(IOException.class, () -> full.write(0));
                System.out.println("a full disk says: " + noSpace.getMessage());
                assertTrue(SystemErrors.isNoSpace(noSpace));
                assertFalse(SystemErrors.isAddressInUse(noSpace));
            }
            assertFalse(SystemErrors.isNoSpace(assertThrows(IOException.class, () -> Files.readAllBytes(Path.of("/")))));
        }

        private static void closedPort() throws IOException {
            try (Socket notListening = new Socket()) {
                notListening.bind(new InetSocketAddress(LOOPBACK, 0));
                Address peer = new Address("pekko", "cloud", LOOPBACK, notListening.getLocalPort());
                long startNanos = System.nanoTime();
                EndedPeers ended = new EndedPeers();
                PortProbe ports = new PortProbe(ended);
                while (!ended.foundSince(peer.toString(), startNanos)) {
                    assertTrue(System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS),
                            "a closed port counts as a silent one");
                    ports.probe(peer);
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
        }

        private static void takenPort() throws Exception {
            try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
                GatewaySettings settings = GatewaySettings.of(ConfigFactory.parseString("lazuli.gateway.event-loops = 1")
                        .withFallback(ConfigFactory.defaultReference()));
                GatewayLocation location = new GatewayLocation("node-1", "cloud", LOOPBACK, taken.getLocalPort(), 0, "", true);
                try (Gateway gateway =
                        Gateway.start(settings, location, new ManualClock(0), Optional::empty).toCompletableFuture().get()) {
                    String said =
                            assertThrows(ExecutionException.class, gateway.listen().toCompletableFuture()::get).getMessage();
                    assertTrue(said.endsWith("the port is taken by another process"), said);
                }
            }
        }
    }
}
