package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Endpoint.Transport;
import io.lazuli.api.Permission;
import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.server.ServerApi;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.net.listen.Listeners;
import io.lazuli.systemtest.services.ContractNode;
import io.lazuli.testsupport.Fixtures;
import io.swagger.v3.oas.models.SpecVersion;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What the endpoints declare is true, and the OpenAPI document says the same. */
@ExtendWith(Fixtures.class)
@ResourceLock(ContractNode.LOCK)
@Order(1)
class DeclarationsTest {

    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    private static Vertx vertx;
    private static ScriptedCloud cloud;
    private static List<Endpoint<?, ?>> endpoints;
    private static JsonNode document;
    private static List<Exchange> golden;

    @BeforeAll
    static void start(@TempDir Path uploads) throws IOException {
        vertx = Listeners.vertx();
        cloud = new ScriptedCloud(vertx, uploads);
        endpoints = cloud.api.endpoints();
        URI address = URI.create("http://127.0.0.1:" + cloud.api.port() + ServerApi.OPENAPI.path());
        var connection = address.toURL().openConnection();
        connection.setRequestProperty("Authorization", "Bearer " + ScriptedCloud.TOKEN);
        try (InputStream in = connection.getInputStream()) {
            document = ApiJson.read(in.readAllBytes(), JsonNode.class);
        }
        golden = new ArrayList<>();
        for (Path file : GoldenApiTest.files()) {
            golden.addAll(Exchange.readAll(file));
        }
    }

    @AfterAll
    static void stop() {
        cloud.close();
        vertx.close().await();
    }

    /** If this fails after a service has got routes, add them to {@link ScriptedCloud}. */
    @Test
    void aRealNodeServesTheSameEndpoints(ContractNode node) {
        JsonNode served = ApiJson.tree(node.cloud().http("node-1", "GET", ServerApi.OPENAPI.path(), "").body());
        served.withObjectProperty("paths").remove(ContractNode.TOY_ROUTE);
        assertEquals(document.get("paths").propertyStream().map(Map.Entry::getKey).toList(),
                served.get("paths").propertyStream().map(Map.Entry::getKey).toList());
        assertEquals(document, served);
    }

    @Test
    void everyEndpointHasAGoldenCaseThatSucceeds() {
        assertEquals(List.of(), endpoints.stream()
                .filter(endpoint -> casesOf(endpoint).noneMatch(one -> endpoint.statuses().contains(one.status()))).toList());
    }

    @Test
    void theDocumentIsValidOpenApi31() {
        SwaggerParseResult parsed = parse(document);
        assertEquals(List.of(), parsed.getMessages());
        assertEquals(SpecVersion.V31, parsed.getOpenAPI().getSpecVersion());
        assertEquals(endpoints.size(), parsed.getOpenAPI().getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream()).map(operation -> operation.getOperationId()).distinct().count());

        ObjectNode broken = document.deepCopy();
        broken.withObject("/paths/~1api~1v1~1deployments~1{name}/get").remove("parameters");
        assertNotEquals(List.of(), parse(broken).getMessages());
    }

    @Test
    void itsSchemasAreValidJsonSchemas() {
        var rules = SCHEMAS.getSchema(SchemaLocation.of(SpecificationVersion.DRAFT_2020_12.getDialectId()));
        Stream.concat(document.at("/components/schemas").valueStream(), document.get("paths").findValues("schema").stream())
                .forEach(schema -> assertEquals(List.of(), rules.validate(schema), schema.toString()));
    }

    @Test
    void everyGoldenBodyFitsItsSchemaAndHasNoOtherFields() {
        Map<JsonNode, List<String>> bodies = new HashMap<>();
        for (Endpoint<?, ?> endpoint : endpoints) {
            JsonNode responses = document.get("paths").get(endpoint.path()).get(endpoint.method().toLowerCase(Locale.ROOT))
                    .get("responses");
            casesOf(endpoint).filter(one -> endpoint.transport() != Transport.OPAQUE).forEach(one -> {
                assertTrue(one.status() >= 400 || responses.has("" + one.status()), one.text());
                JsonNode content = responses.has("" + one.status()) ? responses.get("" + one.status()).path("content")
                        : document.at("/components/responses/error/content");
                JsonNode schema = content.at("/application~1json/schema");
                for (String line : one.lines("<<")) {
                    if (line.startsWith("event: ")) {
                        schema = content.required("text/event-stream").required("x-events").required(line.substring(7));
                    } else if (line.matches("(data: )?\\{.*") && !schema.isMissingNode()) {
                        bodies.computeIfAbsent(schema, first -> new ArrayList<>()).add(line.replaceFirst("^data: ", ""));
                    }
                }
            });
        }
        ObjectNode closed = document.get("components").deepCopy();
        closed.get("schemas").valueStream().filter(schema -> schema.has("properties"))
                .forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
        assertTrue(bodies.containsKey(ApiJson.tree("{\"$ref\":\"#/components/schemas/monitor.Load\"}")));
        bodies.forEach((schema, texts) -> {
            var rules = SCHEMAS.getSchema(schema.<ObjectNode>deepCopy().<JsonNode>set("components", closed));
            texts.forEach(text -> assertEquals(List.of(), rules.validate(ApiJson.tree(text)), text));
            assertNotEquals(List.of(), rules.validate(ApiJson.tree("[]")));
        });
    }

    @Test
    void aClientReadsEveryGoldenReplyIntoItsRecordWithoutLoss() {
        endpoints.stream().filter(endpoint -> endpoint.reply() != byte[].class && endpoint.transport() != Transport.DOWNLOAD)
                .forEach(endpoint -> casesOf(endpoint)
                        .filter(one -> endpoint.statuses().contains(one.status())).flatMap(one -> one.lines("<<").stream())
                        .forEach(body -> assertEquals(
                                body, new String(ApiJson.write(ApiJson.read(body, endpoint.reply())), StandardCharsets.UTF_8))));
    }

    @Test
    void onlyTheseEndpointsAnswerWithoutTheToken() throws IOException {
        Set<String> open = new TreeSet<>();
        for (Endpoint<?, ?> endpoint : endpoints) {
            String line = endpoint.method() + " " + endpoint.path().replaceAll("\\{\\w+}", "any");
            boolean refused = Replay.run(cloud, new Exchange("> " + line + "\n> Authorization:")).status() == 401;
            assertEquals(endpoint.permission() != Permission.NONE, refused, line);
            if (!refused) {
                open.add(endpoint.toString());
            }
        }
        assertEquals(List.of("DELETE /api/v1/session", "GET /", "GET /api/v1/issuer", "GET /api/v1/session",
                "GET /console/{file}", "GET /ready", "HEAD /ready", "POST /api/v1/join", "POST /api/v1/join/check",
                "POST /api/v1/session", "POST /api/v1/session/issuer",
                "POST /api/v1/session/link", "POST /api/v1/session/ticket", "PUT /api/v1/session/issuer"), List.copyOf(open));
    }

    @Test
    void aDownloadThatFailsInItsMiddleFailsAtTheClient() throws IOException {
        var client = new AdminClient(List.of("http://127.0.0.1:" + cloud.api.port()), Optional.of(ScriptedCloud.TOKEN), "test");
        try (var in = client.open(VolumeApi.DOWNLOAD, new VolumeApi.Fetch("shop", "web", 0, "data", 7L, "broken", true))) {
            assertThrows(IOException.class, in::readAllBytes);
        }
    }

    @Test
    void whoMayOnlyReadChangesNothingAndSeesNoSecret() {
        assertEquals(List.of(), endpoints.stream().filter(endpoint -> endpoint.permission() == Permission.READ)
                // These need no grant, and concern only the caller's own passwords.
                .filter(endpoint -> !DeviceApi.OF_THE_CALLER.contains(endpoint))
                .filter(endpoint -> endpoint.changes() || endpoint.discloses()).toList());
    }

    private static Stream<Exchange> casesOf(Endpoint<?, ?> endpoint) {
        String part = endpoint.transport() == Transport.OPAQUE ? ".+" : "[^/?]+";
        Pattern uri = Pattern.compile(endpoint.path().replaceAll("\\{\\w+}", part) + "(\\?.*)?");
        return golden.stream().filter(one -> one.method().equals(endpoint.method()) && uri.matcher(one.uri()).matches());
    }

    /** It follows no reference, so it needs no network. */
    private static SwaggerParseResult parse(JsonNode openApi) {
        return new OpenAPIV3Parser().readContents(openApi.toString(), List.of(), new ParseOptions());
    }
}
