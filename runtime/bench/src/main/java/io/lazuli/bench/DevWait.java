package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The time from a changed line in a new web project, which {@code lazuli dev} watches, until the gateway answers with it. */
final class DevWait implements WaitTrial {

    private static final String NAME = "hello";
    /** The first build may download Maven's plug-ins. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 50;

    private interface Condition {
        boolean holds() throws IOException;
    }

    private final WaitSide side;
    private final LaunchedCloud cloud;
    private final Path project;
    private Process dev;
    private int changes;

    DevWait(WaitSide side) {
        this.side = side;
        this.cloud = side.cloud(1);
        this.project = side.directory.resolve(NAME);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("new", project.toString(), "--kind=web");
        dev = side.servers.start("dev", List.of("env", "LAZULI_JAVA_HOME=" + System.getProperty("java.home"),
                side.distribution.resolve("bin/lazuli").toString(), "dev", project.toString(),
                "--data=" + cloud.directoryOf("node-1").getParent()));
        await(() -> isWaiting() && greeting().equals("Hello, world!"));
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        Path source = project.resolve("src/main/java/example/" + NAME + "/Greeter.java");
        changes++;
        String changed = Files.readString(source).replaceFirst("\"Hello\\d*,", "\"Hello" + changes + ",");
        long startNanos = System.nanoTime();
        Files.writeString(source, changed);
        await(() -> greeting().equals("Hello" + changes + ", world!"));
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        await(this::isWaiting);
        return List.of(WaitFigure.time("`lazuli dev`, from a changed line until it runs", time));
    }

    private boolean isWaiting() throws IOException {
        return log().lines().filter(line -> line.contains("Waiting for changes")).count() > changes;
    }

    private String greeting() throws IOException {
        URI site = cloud.gateways(NAME, "/").getFirst();
        // Java resolves no name below localhost. As a proxy, the gateway gets that name all the same.
        Proxy gateway = new Proxy(Proxy.Type.HTTP, new InetSocketAddress(GatewayProcess.LOOPBACK, site.getPort()));
        HttpURLConnection request = (HttpURLConnection) site.toURL().openConnection(gateway);
        request.setReadTimeout((int) TIMEOUT.toMillis());
        if (request.getResponseCode() != HttpURLConnection.HTTP_OK) {
            request.disconnect();
            return "";
        }
        try (InputStream body = request.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    private void await(Condition condition) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (!condition.holds()) {
            if (!dev.isAlive() || log().contains("the build failed") || System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw new IOException("dev has not brought the change:\n" + log());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private String log() throws IOException {
        return Files.readString(side.servers.log("dev"), StandardCharsets.ISO_8859_1);
    }
}
