package io.lazuli.systemtest.networks;

import static io.lazuli.systemtest.support.SealedMachine.GATEWAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Private and public ports on three nodes with TLS. The deployment {@code shop} has Redis, and a web role on each node. */
@Tag(Area.NETWORKS)
@Needs({Prerequisite.NAMESPACES, Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL,
        Prerequisite.REDIS})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("Its bursts of connections load the machine.")
class RolePortsIT {

    private static final String SHOP = "shop";
    private static final String ECHO = """
            roles.echo { kind = worker, command = [python3, probe.py, worker, "8080"], ports.echo = 8080, %s }
            """;

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-ports", "-Dlazuli.network.shared-connections=16");
        machine.lazuli("up --nodes 3 --tls --timeout 300");
        if (machine.isNew()) {
            machine.lazuli("project create alpha");
        }
        machine.deploy("alpha", SHOP, """
                roles.web { kind = web, command = [python3, probe.py, web], instances = 3 }
                roles.cache { kind = worker, command = [redis-server, --protected-mode, "no"], ports.redis = 6379 }
                """);
        machine.deploy("alpha", "lazy",
                ECHO.formatted("scale { min = 0, max = 1, requests-per-instance = 5, shrink-after = 1s }"));
    }

    @Test
    void webRolesOnAllNodesUseOneRedis() {
        List<JsonNode> webs = instances(SHOP, "web");
        assertEquals(3, webs.stream().map(web -> web.get("node")).distinct().count());
        assertEquals("+OK", machine.inside(SHOP, "ask", "cache", "6379", "SET visits 0"));
        int visits = 0;
        for (JsonNode web : webs) {
            assertEquals("shop/web/" + web.get("index"), insideOf(web, "name"));
            for (String name : List.of("cache", "cache.shop.internal", "0.cache.shop.internal")) {
                visits++;
                assertEquals(Integer.toString(visits), insideOf(web, "shell", "redis-cli -h " + name + " incr visits"));
            }
        }
        assertEquals("closed", machine.beside("accepts", "127.0.0.1", "6379"));
    }

    @Test
    void aBurstOfConnectionsFromAnotherNodeLosesNone() {
        JsonNode node = instances(SHOP, "cache").getFirst().get("node");
        JsonNode web = instances(SHOP, "web").stream().filter(one -> !one.get("node").equals(node)).findFirst().orElseThrow();
        assertEquals("+PONG", insideOf(web, "burst", "200", "ask", "cache", "6379", "PING"));
    }

    @Test
    void theOnlyProjectGetsMoreConnectionsThanItsShare() {
        JsonNode web = instances(SHOP, "web").getFirst();
        Await.until("its node knows that the default project is unused", () -> {
            String opened = insideOf(web, "open_connections", "1100");
            insideOf(web, "close_connections");
            return opened.equals("1100");
        });
    }

    @Test
    void twoDeploymentsBindTheSamePortOnEachNode() throws IOException {
        List<String> names = List.of("left", "right");
        for (String name : names) {
            machine.deploy("alpha", name, ECHO.formatted("instances = 3"));
        }
        for (String name : names) {
            assertEquals(3, instances(name, "echo").stream().map(echo -> echo.get("node")).distinct().count());
            for (int index = 0; index < 3; index++) {
                assertEquals(name + "/echo/" + index, machine.inside(SHOP, "ask", index + ".echo." + name + ".internal", "8080"));
            }
        }
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aConnectionWakesARoleAtZero() {
        Await.until("the role has no instance", () -> instances("lazy", "echo").isEmpty());
        assertEquals("lazy/echo/0", machine.inside(SHOP, "ask", "echo.lazy.internal", "8080"));
    }

    @Test
    void anOperatorUsesRedisFromLoopbackUntilTheTokenIsRevoked() throws Exception {
        String token = machine.lazuli("token create dba --role operator --project alpha");
        for (String wrong : List.of("shop/cache 6380", "shop/none 6379", "none/cache 6379")) {
            SealedMachine.Result refused = machine.tryLazuli("connect " + wrong);
            assertTrue(refused.status() == 1 && refused.error().contains("NotFound"), refused.toString());
        }
        Process connect = machine.start("lazuli connect shop/cache redis --json --token " + token);
        assertEquals("{\"host\":\"127.0.0.1\",\"port\":6379}", connect.inputReader().readLine());

        assertEquals("OK", machine.run("redis-cli", "set", "greeting", "hello"));
        assertEquals("hello", machine.inside(SHOP, "shell", "redis-cli -h cache get greeting"));
        assertEquals("closed", machine.beside("accepts", "198.51.100.1", "6379"));
        assertTrue(machine.lazuli("audit --who dba --outcome ok --json").contains("/shop/roles/cache/ports/redis/tunnel"));

        Process subscriber = machine.start("redis-cli subscribe news");
        assertEquals("subscribe", subscriber.inputReader().readLine());
        machine.lazuli("token revoke dba");
        assertEquals(1, subscriber.waitFor());
        assertEquals("closed", machine.beside("ask", "127.0.0.1", "6379", "PING"));
        assertEquals(1, connect.waitFor());
    }

    @Test
    void anOperatorReachesTheHttpOfOneInstanceByHttpsAtAFreePort() throws IOException {
        Process connect = machine.start(
                "lazuli connect shop/web/2 80 --json --endpoint https://127.0.0.1:10080 --ca cloud/certs/ca.pem");
        int port = ApiJson.tree(connect.inputReader().readLine()).get("port").asInt();
        assertEquals("shop/web/2", machine.beside("get", "http://127.0.0.1:" + port + "/"));
    }

    @Test
    void aPublicPortRefusesNoConnectionDuringAnUpdateAndLetsAnOpenOneFinish() throws Exception {
        machine.lazuli("network public-ports 2200-2299");
        machine.deploy("alpha", "public", ECHO.formatted("publish.echo = 2222, stop-timeout = 5m, settings.WORD = old"));
        Await.until("the port is open", () -> machine.beside("ask", "127.0.0.1", "2222").equals("old"));
        Process open = machine.start("python3 probe.py talk 127.0.0.1 2222");
        assertEquals("old", nextAnswer(open));
        Process load = machine.start("python3 probe.py load 127.0.0.1 2222 20");
        assertEquals("ready", load.inputReader().readLine());

        Process update = machine.start("lazuli set public WORD=new");
        Await.until("the old instance is told to stop",
                () -> instances("public", "echo").stream().anyMatch(echo -> echo.get("state").asText().equals("Stopping")));
        Await.until("new connections reach the new one", () -> machine.beside("ask", "127.0.0.1", "2222").equals("new"));
        assertEquals("old", nextAnswer(open));
        open.getOutputStream().close();
        assertEquals(0, update.waitFor());
        Await.until("the old instance has gone", () -> instances("public", "echo").size() == 1);

        load.getOutputStream().close();
        JsonNode outcomes = ApiJson.tree(load.inputReader().readLine());
        System.out.println("Connections during the update: " + outcomes);
        assertEquals(List.of("new", "old"), outcomes.propertyStream().map(Map.Entry::getKey).toList());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theNameLeadsToTheSuccessorWhenTheNodeOfRedisIsKilled() throws IOException {
        String node = instances(SHOP, "cache").getFirst().get("node").asText();
        assertEquals("+OK", machine.inside(SHOP, "ask", "cache", "6379", "SET first 1"));

        machine.run("sh", "-c", "kill -9 " + machine.pidOf(node));

        Await.until("another node serves", () -> machine.beside("get", GATEWAY, "Host: shop.localhost").startsWith(SHOP));
        Await.until("a new Redis answers", () -> machine.inside(SHOP, "ask", "cache", "6379", "EXISTS first").equals(":0"));
        long answeredMillis = System.currentTimeMillis();
        Await.until("it is listed", () -> instances(SHOP, "cache").getFirst().get("state").asText().equals("Ready"));
        JsonNode successor = instances(SHOP, "cache").getFirst();
        assertNotEquals(node, successor.get("node").asText());
        System.out.printf("The successor answered %d ms after Ready.%n", answeredMillis - successor.get("sinceMillis").asLong());
    }

    /** Runs a function of {@code probe.py} in one instance of the web role. */
    private static String insideOf(JsonNode web, String... call) {
        return machine.inside(SHOP, "shell", "curl -sS -d '" + new String(ApiJson.write(call), StandardCharsets.UTF_8)
                + "' http://" + web.get("index") + ".web.shop.internal/");
    }

    private static String nextAnswer(Process talk) throws IOException {
        talk.getOutputStream().write('\n');
        talk.getOutputStream().flush();
        return talk.inputReader().readLine();
    }

    private static List<JsonNode> instances(String deployment, String role) {
        return ApiJson.tree(machine.lazuli("ps " + deployment + " --json")).get("instances").valueStream()
                .filter(instance -> instance.get("role").asText().equals(role)).toList();
    }
}
