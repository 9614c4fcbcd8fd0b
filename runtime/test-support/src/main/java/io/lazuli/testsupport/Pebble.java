package io.lazuli.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The ACME test server of Let's Encrypt, which validates. It and its DNS server listen on loopback, where every name leads. */
public final class Pebble implements AutoCloseable {

    public static final String HOST = "127.0.0.1";
    public static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);
    public static final String HMAC_KEY = "dGhlIGtleSBvZiBhIHRlc3QsIHdoaWNoIG9wZW5zIG5vdGhpbmcgZWxzZSAh-_-_";
    /** Settings below {@code lazuli.tls.acme}. */
    public static final String EXTERNAL_ACCOUNT = "eab-key-id = customer-1, eab-hmac-key = \"" + HMAC_KEY + "\"";

    private static final long POLL_MILLIS = 50;
    private static final int MAX_POLLS = 2_400;

    private final Path files;
    private final int port;
    private final List<Process> servers = new ArrayList<>();
    private int managementPort;
    private int dnsManagementPort;

    /** Chooses its address, but starts nothing. */
    public Pebble(Path files) throws IOException {
        this.files = files;
        this.port = freePort();
    }

    public String directoryUrl() {
        return "https://" + HOST + ":" + port + "/dir";
    }

    /** Where it tells the root of the certificates that it issues. */
    public String rootUrl() {
        return "https://" + HOST + ":" + managementPort + "/roots/0";
    }

    /**
     * Returns when it listens.
     *
     * @param identity its own certificate and key
     * @param httpPort at which it checks HTTP-01 challenges
     */
    public void start(Path identity, int httpPort, boolean requiresExternalAccount) throws IOException, InterruptedException {
        String dns = HOST + ":" + freePort();
        dnsManagementPort = freePort();
        run(dnsManagementPort, "pebble-challtestsrv", "-dns01", dns, "-management", HOST + ":" + dnsManagementPort,
                "-http01", "", "-https01", "", "-tlsalpn01", "", "-defaultIPv4", HOST, "-defaultIPv6", "");
        managementPort = freePort();
        Path config = Files.writeString(files.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "%1$s:%2$d", "managementListenAddress": "%1$s:%3$d", "certificate": "%4$s",
                 "privateKey": "%4$s", "httpPort": %5$d, "tlsPort": %5$d, "certificateValidityPeriod": %6$d,
                 "externalAccountBindingRequired": %7$b, "externalAccountMACKeys": {"customer-1": "%8$s"}}}""".formatted(
                HOST, port, managementPort, identity, httpPort, CERTIFICATE_LIFE.toSeconds(), requiresExternalAccount, HMAC_KEY));
        run(port, "pebble", "-config", config.toString(), "-dnsserver", dns);
    }

    /** The lines of a hook that changes records of the started DNS server. They need curl. */
    public String dnsHook() {
        return """
                [ "$1" = present ] && call=set-txt || call=clear-txt
                curl -fsS --noproxy '*' -d '{"host": "'"$2"'", "value": "'"$3"'"}' http://%s:%d/$call
                """.formatted(HOST, dnsManagementPort);
    }

    /** How many certificates it has issued. */
    public long issued() throws IOException {
        return Files.readAllLines(files.resolve("pebble.log")).stream().filter(line -> line.contains("Issued certificate"))
                .count();
    }

    /** Writes a shell script that can be run. */
    public static Path writeHook(Path file, String lines) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file, "#!/bin/sh\n" + lines), PosixFilePermissions.fromString("rwx------"));
    }

    public static boolean isListening(int port) {
        try (Socket socket = new Socket(HOST, port)) {
            return socket.isConnected();
        } catch (IOException closed) {
            return false;
        }
    }

    private void run(int awaitedPort, String... command) throws IOException, InterruptedException {
        Path log = files.resolve(command[0] + ".log");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_WFE_NONCEREJECT", "0", "PEBBLE_AUTHZREUSE", "0"));
        Process server = builder.start();
        servers.add(server);
        for (int polls = 0; !isListening(awaitedPort); polls++) {
            if (server.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) || polls == MAX_POLLS) {
                throw new IOException(command[0] + " does not listen: " + Files.readString(log));
            }
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }
}
