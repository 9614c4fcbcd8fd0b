package io.lazuli.bench;

import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
 */
@Command(name = "gateway-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class GatewayBenchmark implements Callable<Integer> {

    private static final Pattern WRK_RESULT = Pattern.compile("(?s)(\\d+) requests in.*Requests/sec:\\s*([\\d.]+)");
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
              listen 127.0.0.1:%d reuseport;
              location / {
                proxy_pass http://origin; proxy_http_version 1.1; proxy_set_header Connection "";
                proxy_buffering off; proxy_buffer_size 128k; proxy_buffers 4 128k;
                proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $remote_addr;
                proxy_set_header X-Forwarded-Host $http_host; proxy_set_header X-Forwarded-Proto $scheme;
              }
            }
            """;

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

    @Option(names = "--bytes", split = ",", defaultValue = "1024,102400", description = "Sizes of answers.")
    private List<Integer> sizes;

    @Option(names = "--connections", defaultValue = "64", description = "Of the client.")
    private int connections;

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
        System.exit(new CommandLine(new GatewayBenchmark()).execute(args));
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
        int nginxPort = Servers.freePort();
        Server nginx = start("nginx", nginxPort, nginx("proxy", threads, PROXY.formatted(originPort, nginxPort)));
        int gatewayPort = Servers.freePort();
        Server gateway = start("gateway", gatewayPort, GatewayProcess.command(gatewayPort, originPort, threads, directory));
        for (int size : sizes) {
            compare(nginx, gateway, size);
        }
        servers.close();
        return 0;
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

    private static void print(Server server, Throughput most, Latency latency) {
        System.out.printf(Locale.ROOT, "  %-8s %7.0f requests/s %7.1f us CPU each   p50 %6.2f ms   p99 %6.2f ms%n",
                server.name(), most.perSecond(), most.cpuMicrosPerRequest(), latency.p50Millis(), latency.p99Millis());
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
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
