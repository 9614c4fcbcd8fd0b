package io.lazuli.host.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.host.site.StaticSite;
import io.lazuli.spec.agent.NodeAgentProtocol.Assign;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Web instances, health checks, heartbeats and start timeouts on a node agent with real processes. */
@Tag(Area.ROLES)
class WebAndHealthTest extends AgentFixture {

    private static final String KEY = "d/web/0";
    private static final RoleOptions CHECKED = new RoleOptions(List.of(), "/health", 0, 0, List.of(), true);

    private static Path jar;
    private static String digest;

    @BeforeAll
    static void buildRoles(@TempDir Path shared) throws Exception {
        jar = new RoleJarBuilder().conf("roles {}").source("Site", """
                import io.lazuli.role.*;
                public class Site implements WebRole {
                    RoleContext c;
                    volatile int health;
                    public void onStart(RoleContext c) { this.c = c; health = c.role().equals("cold") ? 503 : 200; }
                    public void onStop(RoleContext c) { c.logger().log(System.Logger.Level.INFO, "cleaned up"); }
                    public void handle(com.sun.net.httpserver.HttpExchange e) throws java.io.IOException {
                        String path = e.getRequestURI().getPath();
                        e.sendResponseHeaders(path.equals("/health") ? health : 200, 0);
                        Object answer = switch (path) {
                            case "/health" -> "";
                            case "/directory" -> java.nio.file.Files.createFile(c.workDirectory().resolve("file")).getParent();
                            case "/urls" -> c.url("api") + " " + c.url("shop", "web");
                            case "/loader" -> Thread.currentThread().getContextClassLoader() == Site.class.getClassLoader();
                            case "/print" -> { System.out.println("from a handler"); yield ""; }
                            case "/until-stop" -> { c.stopped().toCompletableFuture().join(); yield "finished"; }
                            default -> health = Integer.parseInt(path.substring(1));
                        };
                        e.getResponseBody().write(answer.toString().getBytes());
                    }
                }""").source("Plain", """
                public class Plain implements com.sun.net.httpserver.HttpHandler {
                    public void handle(com.sun.net.httpserver.HttpExchange e) throws java.io.IOException {
                        e.sendResponseHeaders(200, 1);
                        e.getResponseBody().write('!');
                    }
                }""").source("Picky", """
                public class Picky implements com.sun.net.httpserver.HttpHandler {
                    public void handle(com.sun.net.httpserver.HttpExchange e) throws java.io.IOException {
                        var asked = e.getRequestHeaders();
                        e.getResponseHeaders().set("Location", "https://shop.example.com/health");
                        e.sendResponseHeaders(!asked.getFirst("Host").equals("shop.example.com") ? 400
                                : asked.containsKey("X-Forwarded-Proto") ? 200 : 301, -1);
                    }
                }""").source("Unborn", """
                public class Unborn extends Plain {
                    public Unborn() throws Exception { Thread.sleep(3_600_000); }
                }""").source("UnbornActor", """
                import org.apache.pekko.actor.typed.javadsl.Behaviors;
                public class UnbornActor implements io.lazuli.role.ActorRole<String> {
                    public org.apache.pekko.actor.typed.Behavior<String> behavior(io.lazuli.role.RoleContext c) {
                        return Behaviors.setup(actor -> { c.stopped().toCompletableFuture().join(); return Behaviors.empty(); });
                    }
                }""").source("Stuck", """
                public class Stuck implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext c) {
                        c.heartbeat();
                        new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
                    }
                }""").source("Beating", """
                public class Beating implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext c) throws Exception {
                        while (c.pause(java.time.Duration.ofMillis(1))) c.heartbeat();
                    }
                }""").write(shared.resolve("web.jar"));
        digest = digestOf(jar);
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    Path jar() {
        return jar;
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE", "SERVICE"})
    void aHandlerServesFinishesItsRequestsAndLeavesNothingBehind(Isolation isolation) throws IOException {
        assign(1, web(KEY, "Site", isolation, CHECKED), web("d/web/1", "Plain", isolation, RoleOptions.NONE));
        assertEquals("!", get(awaitState("d/web/1", InstanceState.READY), "/any/path"));
        InstanceStatus site = awaitState(KEY, InstanceState.READY);
        assertEquals("http://127.0.0.1:1/.lazuli/roles/d/api/ http://127.0.0.1:1/.lazuli/roles/shop/web/", get(site, "/urls"));
        assertEquals("true", get(site, "/loader"));
        if (isolation == Isolation.SERVICE) {
            get(site, "/print");
            awaitLog(KEY, text -> text.contains("OUT from a handler"));
        }
        Path work = Path.of(get(site, "/directory"));
        assertTrue(Files.exists(work));
        try (InputStream underWay = open(site, "/until-stop")) {
            assign(1);
            assertEquals("finished", new String(underWay.readAllBytes(), UTF_8));
        }
        awaitGone(KEY);
        assertThrows(IOException.class, () -> get(site, "/urls"));
        awaitLog(KEY, text -> text.contains("cleaned up") && !text.contains("ERROR"));
        reports.awaitAssert(PATIENCE, () -> {
            assertFalse(Files.exists(work));
            return null;
        });
    }

    @Test
    void anInstanceIsReadyOnlyWhileItsCheckPasses() throws IOException {
        String key = "d/cold/0";
        assign(1, web(key, "Site", Isolation.NODE, CHECKED));
        InstanceStatus site = await(key, status -> status.lastError().equals("GET /health answered 503"));
        assertEquals(InstanceState.STARTING, site.state());
        get(site, "/200");
        assertEquals("", awaitState(key, InstanceState.READY).lastError());
        get(site, "/500");
        assertEquals("health check: GET /health answered 500", awaitState(key, InstanceState.UNHEALTHY).lastError());
        get(site, "/404");
        await(key, status -> status.lastError().endsWith("404"));
        get(site, "/302");
        assertEquals(0, awaitState(key, InstanceState.READY).restartCount());
    }

    @Test
    void anApplicationThatChecksTheHostIsReadyOnceItHasItsRoute() {
        InstanceSpec picky = web(KEY, "Picky", Isolation.NODE, CHECKED);
        assign(1, picky);
        String refused = "GET /health answered 400; with Host d.localhost it answered 400";
        await(KEY, status -> status.lastError().equals(refused));
        awaitLog(KEY, text -> text.contains("health check: " + refused));
        WebRoleInfo routed = new WebRoleInfo("d", "web", List.of(Route.parse("shop.example.com")), "");
        agent.tell(new Assign(1, List.of(picky), List.of(), reports.getRef(), new WebCatalog(1, 1, List.of(routed), Set.of())));
        assertEquals(0, awaitState(KEY, InstanceState.READY).restartCount());
        awaitLog(KEY, text -> text.contains("health check passes (Host shop.example.com, as HTTPS)"));
    }

    @Test
    void noInstanceStartsBeforeItsNodeHasTheCatalog() {
        WebCatalog catalog = new WebCatalog(1, 1, List.of(), Set.of());
        Assign withoutCatalog = new Assign(1, List.of(web(KEY, "Picky", Isolation.NODE, CHECKED)), List.of(), reports.getRef(),
                WebCatalog.UNKNOWN, catalog.id());
        agent.tell(withoutCatalog);
        assertEquals(List.of(), reports.receiveMessage(PATIENCE).instances());
        agent.tell(new Assign(1, List.of(), List.of(), reports.getRef(), catalog));
        assertEquals(catalog.id(), reports.receiveMessage(PATIENCE).catalogId());
        agent.tell(withoutCatalog);
        assertEquals(1, reports.receiveMessage(PATIENCE).instances().size());
    }

    @Test
    void aRoleHostServesASite() throws IOException {
        assign(1, web(KEY, StaticSite.class.getName(), Isolation.SERVICE,
                RoleOptions.NONE.with("web", new WebOptions(0, 0, "", false, false, "", false, ".", "Plain.class"))));
        assertTrue(get(awaitState(KEY, InstanceState.READY), "/any/page").contains("HttpHandler"));
    }

    @Test
    void anInstanceThatStaysUnhealthyIsRecycledOnAnotherPort() throws IOException {
        restartWith("health.recycle-after = 200 ms");
        assign(1, web(KEY, "Site", Isolation.NODE, CHECKED));
        InstanceStatus first = awaitState(KEY, InstanceState.READY);
        get(first, "/500");
        InstanceStatus second = await(KEY, status -> status.restartCount() == 1 && status.state() == InstanceState.READY);
        assertEquals("failed its health check for 200 ms: GET /health answered 500", second.lastError());
        assertNotEquals(first.port(), second.port());
    }

    @Test
    void aSuspendedRoleHostIsTakenOutThoughItsPortAccepts() throws Exception {
        assign(1, web(KEY, "Plain", Isolation.SERVICE, RoleOptions.NONE));
        long pid = awaitState(KEY, InstanceState.READY).pid();
        new ProcessBuilder("sh", "-c", "kill -STOP " + pid).start().waitFor();
        await(KEY, status -> status.state() == InstanceState.UNHEALTHY && status.lastError().endsWith("no sign of life"));
        new ProcessBuilder("sh", "-c", "kill -CONT " + pid).start().waitFor();
        assertEquals(pid, awaitState(KEY, InstanceState.READY).pid());
    }

    @Test
    void aConstructorThatNeverReturnsAndAProgramThatNeverListensAreRecycled() {
        RoleOptions sleeping = new RoleOptions(List.of("sleep", "600"), "", 200, 0, List.of(), true);
        assign(1, web(KEY, "Unborn", Isolation.NODE, new RoleOptions(List.of(), "", 200, 0, List.of(), true)),
                web("d/program/0", "", Isolation.PROCESS, sleeping));
        String late = "exceeded 'start-timeout' (200 ms): ";
        assertEquals(late + "its constructor or onStart has not returned", errorAfterRestart(KEY));
        String error = errorAfterRestart("d/program/0");
        assertTrue(error.startsWith(late + "the program does not listen on $PORT"), error);
    }

    @Test
    void anActorWhoseSetupDoesNotReturnIsRecycled() {
        assign(1, new InstanceSpec(
                InstanceKey.parse(KEY), 1, digest, RoleKind.ACTOR, "UnbornActor", Isolation.NODE, Map.of(), NEVER_MILLIS, 32,
                new RoleOptions(List.of(), "", 500, 0, List.of(), true)));
        assertEquals("exceeded 'start-timeout' (500 ms): its constructor or behavior has not returned", errorAfterRestart(KEY));
        assign(1);
        awaitGone(KEY);
    }

    @Test
    void aDiskThatTakesNoDirectoryStopsOnlyRolesThatNeedOne() throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve("host")).resolve("instances"));
        assign(1, web(KEY, "Plain", Isolation.NODE, RoleOptions.NONE),
                web("d/program/0", "", Isolation.PROCESS, new RoleOptions(List.of("true"), "", 0, 0, List.of(), true)));
        assertEquals("!", get(awaitState(KEY, InstanceState.READY), "/"));
        String error = errorAfterRestart("d/program/0");
        assertTrue(error.matches("the node cannot run the program: [^/]+: /.*instances.*"), error);
    }

    @Test
    void aWorkerWithoutHeartbeatsIsEndedWithItsSiblingsAndOtherRolesGoOn() {
        InstanceSpec sibling = worker("d/w/1", "Beating", 0);
        InstanceSpec other = worker("d/other/0", "Beating", 2_000);
        assign(1, sibling, other);
        awaitState("d/other/0", InstanceState.READY);
        assign(1, sibling, other, worker("d/w/0", "Stuck", 2_000));
        assertEquals("exceeded 'heartbeat' (2 s): it has not called heartbeat()", errorAfterRestart("d/w/0"));
        assertEquals("instance d/w/0 did not stop in time; its role host was ended", errorAfterRestart("d/w/1"));
        assertEquals(0, awaitState("d/other/0", InstanceState.READY).restartCount());
    }

    @Test
    void aRoleHostHasItsRolesMemoryOrTheSumOfItsDeployment() {
        List<InstanceSpec> assigned = Stream.of("d/a/0", "d/a/1", "d/b/0", "e/c/0")
                .map(key -> web(key, "Plain", Isolation.SERVICE, RoleOptions.NONE)).toList();
        assertEquals(64, RoleHosts.heapMib(assigned.getFirst(), assigned));
        assertEquals(32, RoleHosts.heapMib(web("d/a/0", "Plain", Isolation.SERVICE, CHECKED), assigned));
    }

    private String errorAfterRestart(String key) {
        return await(key, status -> status.restartCount() >= 1).lastError();
    }

    private InstanceStatus awaitState(String key, InstanceState state) {
        return await(key, status -> status.state() == state);
    }

    private static InstanceSpec web(String key, String roleClass, Isolation isolation, RoleOptions options) {
        return new InstanceSpec(
                InstanceKey.parse(key), 1, digest, RoleKind.WEB, roleClass, isolation, Map.of(), NEVER_MILLIS, 32, options);
    }

    private static InstanceSpec worker(String key, String roleClass, long heartbeatMillis) {
        return new InstanceSpec(
                InstanceKey.parse(key), 1, digest, RoleKind.WORKER, roleClass, Isolation.SERVICE, Map.of(), 200, 32,
                new RoleOptions(List.of(), "", 0, heartbeatMillis, List.of(), true));
    }

    private static InputStream open(InstanceStatus instance, String path) throws IOException {
        URLConnection connection = URI.create("http://127.0.0.1:" + instance.port() + path).toURL().openConnection();
        connection.setReadTimeout((int) PATIENCE.toMillis());
        return connection.getInputStream();
    }

    private static String get(InstanceStatus instance, String path) throws IOException {
        try (InputStream answer = open(instance, path)) {
            return new String(answer.readAllBytes(), UTF_8);
        }
    }
}
