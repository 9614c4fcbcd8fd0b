package io.lazuli.bench;

import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.net.certificate.CaDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the gateway with nginx as a proxy before the same static origin, another nginx, all on the loopback interface.
 * Both keep their connections and add forwarded headers. They take turns, and the median round counts. Run by hand.
 * With TLS and HTTP/2 both have the same cipher, and still reach the origin by plain HTTP/1.1.
 */
@Command(name = "gateway-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class GatewayBenchmark implements Callable<Integer> {

    private static final Pattern WRK_RESULT = Pattern.compile("(?s)(\\d+) requests in.*Requests/sec:\\s*([\\d.]+)");
    private static final String CIPHER = "TLS_AES_128_GCM_SHA256";
    private static final Pattern H2LOAD_RESULT = Pattern.compile("(?s)Cipher: " + CIPHER + ".*Application protocol: h2\\n"
            + ".*finished in \\S+ ([\\d.]+) req/s.* ([1-9]\\d*) succeeded, 0 failed, 0 errored.* 0 3xx, 0 4xx, 0 5xx");
    /** With frames as large as the gateway's. */
    private static final String TLS =
            "ssl_certificate %1$s; ssl_certificate_key %1$s; ssl_protocols TLSv1.3; http2_chunk_size 16k;";
    private static final String NGINX = """
            daemon off; worker_processes %d; pid %s.pid; error_log stderr;
            events { worker_connections 1000; }
            http {
              access_log off; keepalive_requests 100000000;
              client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              %s
            }
            """;
    private static final String ORIGIN =
            "server { listen 127.0.0.1:%d; root .; sendfile on; tcp_nopush on; open_file_cache max=16; }";
    /** With buffers as large as the gateway's reads. The default ones would slow nginx down. */
    private static final String PROXY = """
            upstream origin { server 127.0.0.1:%d; keepalive 128; keepalive_requests 100000000; }
            server {
              listen 127.0.0.1:%d reuseport %s; %s
              location / {
                proxy_pass http://origin; proxy_http_version 1.1; proxy_set_header Connection "";
                proxy_buffering off; proxy_buffer_size 128k; proxy_buffers 4 128k;
                proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $remote_addr;
                proxy_set_header X-Forwarded-Host $http_host; proxy_set_header X-Forwarded-Proto $scheme;
              }
            }
            """;

    private enum Protocol { HTTP1, H2 }

    private record Server(String name, Process process, int port) {

        URI url(int bytes) {
            return URI.create("http://" + GatewayProcess.LOOPBACK + ":" + port + "/" + bytes);
        }

        long cpuNanos() {
            return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()).sum();
        }
    }

    private record Throughput(double perSecond, double cpuMicrosPerRequest) {}

    private record Latency(double p50Millis, double p99Millis) {}

    @Option(names = "--protocols", split = ",", defaultValue = "HTTP1,H2", description = "HTTP1 is plain, and H2 has TLS.")
    private List<Protocol> protocols;

    @Option(names = "--bytes", split = ",", defaultValue = "1024,102400", description = "Sizes of answers.")
    private List<Integer> sizes;

    @Option(names = "--connections", defaultValue = "64", description = "Of the client; with H2 its streams in all.")
    private int connections;

    @Option(names = "--streams", defaultValue = "4", description = "Of each H2 connection.")
    private int streams;

    @Option(names = "--seconds", defaultValue = "3", description = "Of each measurement.")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", description = "Measurements of each figure.")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "15", description = "Seconds of load on the gateway before each size.")
    private int warmUpSeconds;

    @Option(names = "--rate", defaultValue = "0", description = "Requests/s for latencies; 0 is a quarter of the slower proxy's.")
    private int rate;

    @Option(names = "--threads", description = "Event loops of the gateway, and workers of nginx.")
    private int threads = GatewaySettings.of(ConfigFactory.load()).eventLoops();

    private Servers servers;
    private Path directory;

    public static void main(String[] args) {
        System.exit(new CommandLine(new GatewayBenchmark()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        directory = Files.createTempDirectory("gateway-benchmark");
        servers = new Servers(directory);
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        // The workers of an nginx that root starts run as another user.
        directory.toFile().setExecutable(true, false);
        for (int size : sizes) {
            Files.write(directory.resolve("" + size), new byte[size]).toFile().setReadable(true, false);
        }
        int originPort = Servers.freePort();
        start("origin", originPort, nginx("origin", 1, ORIGIN.formatted(originPort)));
        if (protocols.contains(Protocol.HTTP1)) {
            Server nginx = startNginx(originPort, "", "");
            Server gateway = startGateway(originPort, List.of());
            for (int size : sizes) {
                compare(nginx, gateway, size);
            }
        }
        if (protocols.contains(Protocol.H2)) {
            Path certificates = issueCertificate();
            Server nginx = startNginx(originPort, "ssl http2", TLS.formatted(certificates.resolve(CaDirectory.NODE)));
            Server gateway = startGateway(
                    originPort, List.of("-Dlazuli.tls.directory=" + certificates, "-Dlazuli.tls.clients=required"));
            for (int size : sizes) {
                compareByHttp2(nginx, gateway, size);
            }
        }
        servers.close();
        return 0;
    }

    private Path issueCertificate() throws IOException {
        CaDirectory ca = new CaDirectory(directory.resolve("certs"));
        NodeId node = new NodeId("bench");
        Instant now = Instant.ofEpochMilli(Clock.system().epochMillis());
        ca.create(List.of(), now);
        ca.issue(node, List.of(GatewayProcess.LOOPBACK), now.plus(Duration.ofDays(CaDirectory.NODE_LIFE_DAYS)));
        return ca.directoryOf(node);
    }

    private Server startNginx(int originPort, String listenOptions, String directives) throws IOException, InterruptedException {
        int port = Servers.freePort();
        return start("nginx", port,
                nginx("proxy-" + port, threads, PROXY.formatted(originPort, port, listenOptions, directives)));
    }

    private Server startGateway(int originPort, List<String> options) throws IOException, InterruptedException {
        int port = Servers.freePort();
        return start("gateway", port, GatewayProcess.command(port, originPort, threads, directory, options));
    }

    private void compareByHttp2(Server nginx, Server gateway, int size) throws Exception {
        // In rounds, because the beginning and the end of connections must be compiled too.
        for (int warmed = 0; warmed < warmUpSeconds; warmed += seconds) {
            h2load(gateway, size);
        }
        List<Throughput> most =
                medians(() -> h2load(nginx, size), () -> h2load(gateway, size), Comparator.comparing(Throughput::perSecond));
        System.out.printf("%d bytes by TLS and HTTP/2, %d connections of %d streams, %d threads%n",
                size, Math.ceilDiv(connections, streams), streams, threads);
        System.out.printf(Locale.ROOT, "%s%n%s%n  gateway/nginx: requests/s %.2f (target at least 0.7)%n",
                row(nginx, most.get(0)), row(gateway, most.get(1)), most.get(1).perSecond() / most.get(0).perSecond());
    }

    private Throughput h2load(Server server, int size) throws IOException, InterruptedException {
        long cpuBefore = server.cpuNanos();
        String output = servers.run("h2load", List.of("h2load", "-t1", "-c" + Math.ceilDiv(connections, streams), "-m" + streams,
                "-D" + seconds, "--tls13-ciphers=" + CIPHER, server.url(size).toString().replace("http:", "https:")));
        Matcher result = H2LOAD_RESULT.matcher(output);
        if (!result.find()) {
            throw new IOException("requests through " + server.name() + " failed, or had another protocol:\n" + output);
        }
        double cpuMicros = (server.cpuNanos() - cpuBefore) / 1e3;
        return new Throughput(Double.parseDouble(result.group(1)), cpuMicros / Long.parseLong(result.group(2)));
    }

    private void compare(Server nginx, Server gateway, int size) throws Exception {
        wrk(gateway, size, warmUpSeconds);
        List<Throughput> most = medians(
                () -> wrk(nginx, size, seconds), () -> wrk(gateway, size, seconds), Comparator.comparing(Throughput::perSecond));
        int perSecond = rate > 0 ? rate : (int) Math.ceil(Math.min(most.get(0).perSecond(), most.get(1).perSecond()) / 4);
        // New connections and an idle loop take paths that the full load has not compiled, in the client too.
        for (int warmed = 0; warmed < warmUpSeconds; warmed += seconds + 1) {
            latency(gateway, size, perSecond);
        }
        List<Latency> latencies = medians(
                () -> latency(nginx, size, perSecond), () -> latency(gateway, size, perSecond),
                Comparator.comparing(Latency::p99Millis));
        System.out.printf("%d bytes, %d connections, %d threads; latency at %d requests/s%n",
                size, connections, threads, perSecond);
        print(nginx, most.get(0), latencies.get(0));
        print(gateway, most.get(1), latencies.get(1));
        System.out.printf(Locale.ROOT, "  gateway/nginx: requests/s %.2f (target at least 0.5), p99 %.2f (target at most 2)%n",
                most.get(1).perSecond() / most.get(0).perSecond(), latencies.get(1).p99Millis() / latencies.get(0).p99Millis());
    }

    private static String row(Server server, Throughput most) {
        return String.format(Locale.ROOT, "  %-8s %7.0f requests/s %7.1f us CPU each",
                server.name(), most.perSecond(), most.cpuMicrosPerRequest());
    }

    private static void print(Server server, Throughput most, Latency latency) {
        System.out.printf(Locale.ROOT, "%s   p50 %6.2f ms   p99 %6.2f ms%n",
                row(server, most), latency.p50Millis(), latency.p99Millis());
    }

    private <T> List<T> medians(Callable<T> one, Callable<T> other, Comparator<T> order) throws Exception {
        List<T> ones = new ArrayList<>();
        List<T> others = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ones.add(one.call());
            others.add(other.call());
        }
        ones.sort(order);
        others.sort(order);
        return List.of(ones.get(rounds / 2), others.get(rounds / 2));
    }

    private Throughput wrk(Server server, int size, int forSeconds) throws IOException, InterruptedException {
        long cpuBefore = server.cpuNanos();
        String output = servers.run(
                "wrk", List.of("wrk", "-t1", "-c" + connections, "-d" + forSeconds, "--timeout=30", "" + server.url(size)));
        Matcher result = WRK_RESULT.matcher(output);
        if (!result.find() || output.contains("Non-2xx") || output.contains("Socket errors")) {
            throw new IOException("requests through " + server.name() + " failed:\n" + output);
        }
        double cpuMicros = (server.cpuNanos() - cpuBefore) / 1e3;
        return new Throughput(Double.parseDouble(result.group(2)), cpuMicros / Long.parseLong(result.group(1)));
    }

    private Latency latency(Server server, int size, int perSecond) throws InterruptedException, ExecutionException {
        long[] nanos = ConstantRate.latenciesNanos(server.url(size), connections, perSecond, seconds);
        return new Latency(nanos[nanos.length / 2] / 1e6, nanos[(int) (nanos.length * 0.99)] / 1e6);
    }

    private List<String> nginx(String name, int workers, String servers) throws IOException {
        Path config = Files.writeString(directory.resolve(name + ".conf"), NGINX.formatted(workers, name, servers));
        String program = Files.isExecutable(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";
        return List.of(program, "-p", directory.toString(), "-c", config.toString());
    }

    private Server start(String name, int port, List<String> command) throws IOException, InterruptedException {
        return new Server(name, servers.start(name, port, command), port);
    }

    private void cleanUp() {
        servers.close();
        UncheckedIo.run(() -> DurableFiles.deleteTree(directory));
    }
}
