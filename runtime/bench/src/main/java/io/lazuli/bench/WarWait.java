package io.lazuli.bench;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The first answer of the Spring WAR of {@code ApplicationsIT}, with two instances on three nodes that run the SOAP sample.
 * The peer is one process of the same Jetty with its defaults, alone on the machine.
 */
final class WarWait implements WaitTrial {

    private static final String TESTS = "runtime/system-tests";
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String JETTY_XML = """
            <!DOCTYPE Configure PUBLIC "-//Jetty//Configure//EN" "https://jetty.org/configure_10_0.dtd">
            <Configure class="org.eclipse.jetty.server.Server">
              <Arg><New class="java.net.InetSocketAddress"><Arg>127.0.0.1</Arg><Arg type="int">%d</Arg></New></Arg>
              <Set name="handler">
                <New class="org.eclipse.jetty.ee8.webapp.WebAppContext">
                  <Set name="war">spring.war</Set>
                  <Set name="throwUnavailableOnStartupException">true</Set>
                  <Get name="securityHandler">
                    <Set name="loginService"><New class="org.eclipse.jetty.security.EmptyLoginService"/></Set>
                  </Get>
                </New>
              </Set>
            </Configure>
            """;
    private static final String VERSION = "one";
    private static final int NODES = 3;
    private static final Duration POLL_PAUSE = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final WaitSide side;
    private final Path war;

    WarWait(WaitSide side) {
        this.side = side;
        this.war = side.directory.resolve("spring.war");
    }

    /** The tests' own class writes the WAR. */
    @Override
    public void prepare() throws IOException, InterruptedException {
        Path classes = Path.of(URI.create(WarWait.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        Path tests = Stream.iterate(classes, Objects::nonNull, Path::getParent).map(folder -> folder.resolve(TESTS))
                .filter(module -> Files.isDirectory(module.resolve("target/war-libraries"))).findFirst()
                .orElseThrow(() -> new IOException("the libraries of the WAR are missing; run 'mvn -DskipTests package'"));
        side.servers.run("war", List.of(JAVA, "-Dbasedir=" + tests, "-cp", tests.resolve("target/test-classes").toString(),
                "io.lazuli.systemtest.applications.ShopWar", war.toString(), VERSION));
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        return List.of(WaitFigure.time("first answer of a Spring WAR, from `deploy` of two instances", inCloud()),
                WaitFigure.time("the same from the start of one plain Jetty", inJetty()));
    }

    private Duration inCloud() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(NODES);
        try {
            cloud.up();
            cloud.lazuli("deploy", "soap", "--count", "web=2");
            FutureTask<String> deploy =
                    new FutureTask<>(() -> cloud.lazuli("deploy", war.toString(), "--count", "web=2", "--sessions", "stored"));
            Thread.ofPlatform().start(deploy);
            Duration time = awaitAnswer(cloud.gateways("spring", "/").getFirst(), () -> deploy.state() == Future.State.FAILED);
            deploy.get();
            return time;
        } catch (ExecutionException e) {
            throw new IOException("the deploy has failed", e);
        } finally {
            cloud.end();
        }
    }

    private Duration inJetty() throws IOException, InterruptedException {
        int port = Servers.freePort();
        Path xml = Files.writeString(side.directory.resolve("jetty.xml"), JETTY_XML.formatted(port));
        try (Servers servers = side.servers) {
            Process jetty = servers.start("jetty", List.of(JAVA, "-cp", side.distribution.resolve("servlet/javax") + "/*",
                    "org.eclipse.jetty.xml.XmlConfiguration", xml.toString()));
            Duration time = awaitAnswer(URI.create("http://127.0.0.1:" + port + "/"), () -> !jetty.isAlive());
            if (!jetty.isAlive()) {
                throw new IOException("Jetty has ended:\n" + Files.readString(servers.log("jetty")));
            }
            return time;
        }
    }

    private static Duration awaitAnswer(URI site, BooleanSupplier failed) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try (HttpConnection visitor = new HttpConnection(site)) {
            while (!answers(visitor) && !failed.getAsBoolean()) {
                if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                    throw new IOException(site + " does not answer with its version: " + visitor.body());
                }
                Thread.sleep(POLL_PAUSE);
            }
        }
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private static boolean answers(HttpConnection visitor) throws IOException {
        try {
            visitor.exchange(visitor.request("GET", "/", "", ""));
            return visitor.body().equals(VERSION);
        } catch (ConnectException notYet) {
            return false;
        }
    }
}
