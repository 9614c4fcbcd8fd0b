package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.systemtest.api.Right.Column;
import io.lazuli.systemtest.services.ContractNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.Prerequisite;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Walks every route of a real node with every kind of token, against the table {@code rights.txt}. */
@ExtendWith(Fixtures.class)
@ResourceLock(ContractNode.LOCK)
@Order(3)
class RightsTest {

    private static final String ADMIN = ContractNode.ADMIN_TOKEN;
    private static final String NODE = "node-1";
    /** Each is in the names of all things of one project. Those with taupe are the default project's. */
    private static final List<String> COLORS = List.of("crimson", "indigo", "taupe");
    private static final List<String> ROLES = List.of("runner", "reader", "operator", "owner");
    /** Each names things of all three projects to the owner of the cloud. */
    private static final List<String> LISTS = List.of("/metrics", "/api/v1/events", "/api/v1/projects", "/api/v1/deployments",
            "/api/v1/instances", "/api/v1/accounts", "/api/v1/partitions?kind=queues", "/api/v1/usage", "/api/v1/bill",
            "/api/v1/tags", "/api/v1/budgets", "/api/v1/tokens", "/api/v1/grants", "/api/v1/audit?maxResults=1000");
    private static final List<Scope> SCOPES = List.of(
            new Scope(Column.CLOUD, "cloud", COLORS),
            new Scope(Column.PROJECT, "project/crimson", List.of("crimson")),
            new Scope(Column.DEPLOYMENT, "deployment/crimsonapp", List.of("crimson")),
            new Scope(Column.ACCOUNT, "account/crimson", List.of("crimson")),
            new Scope(Column.OTHER, "project/indigo", List.of("indigo")),
            new Scope(Column.OTHER, "project/default", List.of("taupe")),
            new Scope(Column.OTHER, "deployment/indigoapp", List.of("indigo")));

    private static final List<Holder> HOLDERS = new ArrayList<>();
    /** Tokens by what is wrong with them. */
    private static final Map<String, String> VOID = new LinkedHashMap<>();

    @AutoClose
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** A node takes only 8 scrapes, or requests for bills, at once. */
    @AutoClose
    private static final ExecutorService SENDERS = Executors.newFixedThreadPool(3);
    private static TestCloud cloud;
    private static String address;
    private static String digest;
    private static boolean hasDatabase;
    private static String withoutGrant;

    /** @param colors those that its holders may see */
    private record Scope(Column column, String text, List<String> colors) {}

    private record Holder(Scope scope, int role, String token) {

        @Override
        public String toString() {
            return ROLES.get(role) + " of " + scope.text();
        }
    }

    private record Reply(int status, String body) {}

    @BeforeAll
    static void start(ContractNode node, @TempDir Path packages) throws IOException {
        cloud = node.cloud();
        address = cloud.adminEndpoint(NODE);
        for (String color : COLORS) {
            furnish(color, packages.resolve(color + ".zip"));
        }
        hasDatabase = Prerequisite.POSTGRESQL.isMetFor("the rights on a database");
        if (hasDatabase) {
            cloud.command("database", "create", "crimsondb", "--project", "crimson");
        }
        digest = must("GET", "/deployments/crimsonapp", "").get("packageDigest").asText();
        for (Scope scope : SCOPES) {
            boolean takesRunner = scope.text().matches("cloud|project/.*");
            for (int role = takesRunner ? 0 : 1; role < ROLES.size(); role++) {
                String name = (scope.column() == Column.CLOUD ? "cloud" : scope.colors().getFirst()) + HOLDERS.size();
                HOLDERS.add(new Holder(scope, role, token(name, ROLES.get(role), scope.text(), 3_600)));
            }
        }
        withoutGrant = must("PUT", "/tokens/bare", "{\"scope\": \"cloud\"}").get("secret").asText();
        must("PUT", "/tokens/spare", "{\"scope\": \"project/crimson\"}");
        String owner = tokenOf("owner of cloud");
        VOID.put("no", "");
        VOID.put("a wrong", owner.substring(0, owner.length() - 8) + new StringBuilder(owner).reverse().substring(0, 8));
        VOID.put("an expired", token("expired", "owner", "cloud", 1));
        VOID.put("a revoked", token("revoked", "owner", "cloud", 3_600));
        assertEquals(200, send(VOID.get("a revoked"), "GET", "/api/v1/status", "").status());
        must("DELETE", "/tokens/revoked", "");
        cloud.advance(Duration.ofSeconds(1));
        for (String list : LISTS) {
            Await.until(list + " names all projects",
                    () -> COLORS.stream().allMatch(send(ADMIN, "GET", list, "").body()::contains));
        }
    }

    /** The walk has told the node that it stops. */
    @AfterAll
    static void closeTheNode(ContractNode node) {
        node.close();
    }

    @Test
    void everyRouteHasARowAndEveryRowARoute() throws IOException {
        List<Right> table = Right.table();
        List<String[]> routes = must("GET", "/openapi.json", "").get("paths").propertyStream()
                .filter(path -> !path.getKey().equals(ContractNode.TOY_ROUTE))
                .flatMap(path -> path.getValue().propertyStream().map(method -> new String[] {method.getKey(), path.getKey()}))
                .toList();

        assertEquals(List.of(), routes.stream().filter(route -> table.stream().noneMatch(row -> row.isOf(route[0], route[1])))
                .map(route -> String.join(" ", route)).toList());
        // The document has two of the methods that the storage proxy passes on.
        assertEquals(List.of(), table.stream().filter(row -> !row.uri().startsWith("/api/v1/storage/"))
                .filter(row -> routes.stream().noneMatch(route -> row.isOf(route[0], route[1]))).toList());
    }

    @Test
    void aMissingWrongExpiredOrRevokedTokenOpensOnlyWhatIsOpenToAll() throws IOException {
        List<String> faults = new ArrayList<>();
        for (Right row : Right.table()) {
            VOID.forEach((what, token) -> {
                Reply reply = send(token, row);
                if (row.needsToken() != (reply.status() == 401) || !foreignColors(row, reply, List.of()).isEmpty()) {
                    faults.add(row + " with " + what + " token: " + reply);
                }
            });
        }
        requireNone(faults);
    }

    @Test
    void eachRoleMayDoWhatTheTableSaysAndLearnsNothingOfOtherProjects() throws IOException {
        List<String> faults = new ArrayList<>();
        for (Right row : Right.table()) {
            if (!hasDatabase && row.uri().contains("crimsondb")) {
                continue;
            }
            makeFresh(row);
            // A stream waits for its events, which all get at the same time.
            Executor senders = row.uri().endsWith("/live") ? Thread::startVirtualThread : SENDERS;
            Map<Holder, CompletableFuture<Reply>> replies = new LinkedHashMap<>();
            for (Holder holder : HOLDERS) {
                // One change may stand in the way of another.
                boolean alone = !row.method().equals("GET") && row.admits(holder.scope().column(), holder.role());
                replies.put(holder, !alone
                        ? CompletableFuture.supplyAsync(() -> send(holder.token(), row), senders)
                        : CompletableFuture.completedFuture(sendAlone(holder, row)));
            }
            replies.forEach((holder, reply) -> faultOf(row, row.admits(holder.scope().column(), holder.role()),
                    holder.scope().colors(), reply.join()).ifPresent(fault -> faults.add(row + " by the " + holder + fault)));
            faultOf(row, !row.needsGrant(), List.of(), send(withoutGrant, row))
                    .ifPresent(fault -> faults.add(row + " without a grant" + fault));
            if (row.uri().endsWith("/crimsondb/restart")) {
                // The route answers before the server stops, and later rows need the server. The command waits for it.
                cloud.command("database", "restart", "crimsondb");
            }
        }
        requireNone(faults);
        assertEquals(digest, must("GET", "/deployments/crimsonapp", "").get("packageDigest").asText());
    }

    @Test
    void listsShowATeamItsOwnThingsAndNarrowToANamedProject() {
        String team = tokenOf("owner of project/indigo");
        for (String list : LISTS) {
            String named = list + (list.contains("?") ? "&" : "?") + "project=";

            assertEquals(List.of("indigo"), colorsIn(withoutEchoes(send(team, "GET", list, ""))), list);
            // The switch of the console needs all projects.
            assertEquals(list.endsWith("/projects") ? COLORS : List.of("indigo"),
                    colorsIn(withoutEchoes(send(tokenOf("owner of cloud"), "GET", named + "indigo", ""))), list);
            Reply foreign = send(team, "GET", named + "default", "");
            assertTrue(!foreign.body().contains("taupe"), list + ": " + foreign);
        }
    }

    /**
     * A project's audit log has the paths and scopes for which its own tokens were refused, and the walk has named another
     * project in them. Which of them are stored singly depends on when the log's minute ends.
     */
    private static Reply withoutEchoes(Reply reply) {
        if (!reply.body().startsWith("{\"entries\":")) {
            return reply;
        }
        JsonNode page = ApiJson.tree(reply.body());
        for (JsonNode entry : page.get("entries")) {
            if (entry.path("principal").asText().startsWith("token/indigo") && entry.path("outcome").asText().equals("refused")) {
                String detail = entry.path("detail").asText().replaceFirst(" on (project/crimson|deployment/crimsonapp)$", "");
                ((ObjectNode) entry).put("detail", detail).remove(List.of("target", "resource"));
            }
        }
        return new Reply(reply.status(), page.toString());
    }

    private static String tokenOf(String holder) {
        return HOLDERS.stream().filter(one -> one.toString().equals(holder)).findAny().orElseThrow().token();
    }

    private static void requireNone(List<String> faults) {
        faults.forEach(System.out::println);
        assertEquals(List.of(), faults);
    }

    private static Optional<String> faultOf(Right row, boolean admitted, List<String> colors, Reply reply) {
        boolean refused = reply.status() == 403 || row.hides() && (reply.status() == 404 || reply.status() == 400);
        if (refused == admitted || reply.status() == 401 || reply.status() >= 500) {
            return Optional.of(" must be " + (admitted ? "admitted: " : "refused: ") + reply);
        }
        List<String> foreign = foreignColors(row, reply, colors);
        return foreign.isEmpty() ? Optional.empty() : Optional.of(" shows " + foreign + ": " + reply);
    }

    /** A refusal may repeat what the request has said. */
    private static List<String> foreignColors(Right row, Reply reply, List<String> own) {
        return colorsIn(reply).stream()
                .filter(color -> !own.contains(color) && (reply.status() < 400 || !row.toString().contains(color))).toList();
    }

    private static List<String> colorsIn(Reply reply) {
        return COLORS.stream().filter(reply.body()::contains).toList();
    }

    /** Gives a project one thing of each kind. */
    private static void furnish(String color, Path file) throws IOException {
        String project = color.equals("taupe") ? "default" : color;
        must("PUT", project.equals(color) ? "/projects/" + color + "?sandbox=false" : "/accounts/" + color, "");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write(("roles.app { kind = worker, instances = 1, command = [sleep, \"600\"], settings.word = " + color + " }")
                    .getBytes(StandardCharsets.UTF_8));
        }
        cloud.command("deploy", file.toString(), "--name", color + "app", "--project", project);
        must("PUT", "/accounts/" + color + "/queues/" + color + "work", "");
        must("PUT", "/secrets/" + color + "word?project=" + project, "{\"value\": \"of " + color + "\"}");
        must("POST", "/tags?owner=deployment/" + color + "app", "{\"tags\": [\"team=" + color + "\"]}");
        must("POST", "/budgets/" + color + "?project=" + project, "{\"amount\": \"1000\"}");
    }

    private static Reply sendAlone(Holder holder, Right row) {
        Reply reply = send(holder.token(), row);
        makeFresh(row);
        return reply;
    }

    /** What is called fresh is there for each holder who may delete it. */
    private static void makeFresh(Right row) {
        if (row.uri().endsWith("/fresh")) {
            send(ADMIN, row.uri().contains("/tokens/") ? "PUT" : "POST", row.uri() + "?project=crimson",
                    "{\"scope\": \"project/crimson\", \"amount\": \"1\"}");
        }
    }

    private static String token(String name, String role, String scope, long seconds) {
        String body = ApiJson.object().put("role", role).put("scope", scope).put("seconds", seconds).toString();
        return must("PUT", "/tokens/" + name, body).get("secret").asText();
    }

    private static JsonNode must(String method, String path, String body) {
        Reply reply = send(ADMIN, method, "/api/v1" + path, body);
        assertTrue(reply.status() < 300, () -> method + " " + path + ": " + reply);
        return ApiJson.tree(reply.body());
    }

    private static Reply send(String token, Right row) {
        return send(token, row.method(), row.uri().replace("{digest}", digest), row.body());
    }

    private static Reply send(String token, String method, String uri, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + uri)).timeout(Await.PATIENCE)
                .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        if (uri.endsWith("/session/issuer")) {
            request.header("Origin", address);
        }
        HttpResponse<InputStream> response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream()).join();
        try (InputStream in = response.body()) {
            boolean live = response.headers().allValues("Content-Type").contains("text/event-stream");
            return new Reply(response.statusCode(),
                    live ? firstEvents(in) : new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Up to the data of both feeds. */
    private static String firstEvents(InputStream in) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        StringBuilder text = new StringBuilder();
        while (!Stream.of("status", "load").allMatch(feed -> text.indexOf("event: " + feed + "\ndata: ") >= 0)) {
            text.append(Optional.ofNullable(lines.readLine()).orElseThrow()).append('\n');
        }
        return text.toString();
    }
}
