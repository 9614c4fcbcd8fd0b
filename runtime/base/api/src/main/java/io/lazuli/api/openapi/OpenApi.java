package io.lazuli.api.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Download;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Endpoint.Transport;
import io.lazuli.api.ErrorReply;
import io.lazuli.api.Feed;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Permission;
import io.lazuli.api.RequestReader;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.Target;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes endpoints in OpenAPI 3.1. Pure. */
public final class OpenApi {

    private static final String JSON = "application/json";
    private static final String BYTES = "application/octet-stream";
    private static final Set<Transport> ANY_TYPE = Set.of(Transport.OPAQUE, Transport.DOWNLOAD);
    private static final String SERVER_AREA = "server";
    private static final Map<Integer, String> MEANINGS = Map.of(
            101, "A WebSocket is open",
            200, "Done", 201, "Created", 202, "Accepted: it is durable and will happen", 503, "Not ready");

    private final Schemas schemas = new Schemas();
    private final List<Feed<?>> feeds;

    private OpenApi(List<Feed<?>> feeds) {
        this.feeds = feeds;
    }

    /**
     * The document. An operation has {@code x-permission}, {@code x-scope}, {@code x-reveals} and {@code x-audited}. A stream
     * of events has {@code x-events}.
     *
     * @throws IllegalArgumentException if a record has a type that the API cannot carry
     */
    public static JsonNode describe(List<Endpoint<?, ?>> endpoints, List<Feed<?>> feeds) {
        OpenApi api = new OpenApi(feeds);
        ObjectNode document = ApiJson.object().put("openapi", "3.1.0");
        document.putObject("info").put("title", "Lazuli management API").put("version", "1")
                .put("description", "Every edge node answers for the whole cloud. Later versions may add fields to replies.");
        document.putArray("security").addObject().putArray("token");
        ObjectNode paths = document.putObject("paths");
        endpoints.stream().sorted(Comparator.<Endpoint<?, ?>, String>comparing(Endpoint::path).thenComparing(Endpoint::method))
                .forEach(endpoint -> paths.withObjectProperty(endpoint.path())
                        .set(endpoint.method().toLowerCase(Locale.ROOT), api.operation(endpoint)));
        ObjectNode components = document.putObject("components");
        components.putObject("securitySchemes").putObject("token").put("type", "http").put("scheme", "bearer")
                .put("description", "A token of 'lazuli token create', or the value of lazuli.admin.token. It needs a grant"
                        + " with the operation's x-permission on its x-scope, or on what contains that.");
        components.putObject("responses").putObject("error").put("description", "An error")
                .putObject("content").putObject(JSON).set("schema", api.schemas.of(ErrorReply.class));
        components.set("schemas", api.schemas.named());
        return document;
    }

    private ObjectNode operation(Endpoint<?, ?> endpoint) {
        ObjectNode operation = ApiJson.object().put("operationId", id(endpoint)).put("summary", endpoint.summary())
                .put("x-permission", ApiJson.word(endpoint.permission())).put("x-scope", scope(endpoint))
                .put("x-reveals", ApiJson.word(endpoint.reveals()))
                .put("x-audited", endpoint.discloses() ? "disclosure" : endpoint.changes() ? "change" : "no");
        operation.putArray("tags").add(area(endpoint));
        if (endpoint.permission() == Permission.NONE) {
            operation.putArray("security");
        }
        addRequest(operation, endpoint.path(), endpoint.request());
        addProject(operation, endpoint);
        if (endpoint.transport() == Transport.UPLOAD || endpoint.transport() == Transport.STREAM) {
            operation.putObject("requestBody").putObject("content")
                    .putObject(endpoint.transport() == Transport.UPLOAD ? "application/java-archive" : BYTES);
        }
        ObjectNode responses = operation.putObject("responses");
        endpoint.statuses().stream().sorted().forEach(status -> responses.set(status.toString(), response(endpoint, status)));
        if (endpoint.transport() == Transport.OPAQUE) {
            responses.putObject("default").put("description", "Another answer, or an error in the form of what is served here");
        } else {
            responses.putObject("default").put("$ref", "#/components/responses/error");
        }
        return operation;
    }

    private static String scope(Endpoint<?, ?> endpoint) {
        return endpoint.permission() == Permission.NONE ? "any" : switch (endpoint.target().kind()) {
            case CALLS_PROJECT, PROJECT -> "project";
            case CLOUD, ANY, DEPLOYMENT, ACCOUNT, DATABASE, RESOURCE -> ApiJson.word(endpoint.target().kind());
        };
    }

    /** The server reads this parameter itself, so most records lack it. */
    private static void addProject(ObjectNode operation, Endpoint<?, ?> endpoint) {
        Target target = endpoint.target();
        boolean lists = (target.kind() == Target.Kind.ANY || target.optional()) && endpoint.permission() == Permission.READ;
        if ((lists || target.creates() || target.kind() == Target.Kind.CALLS_PROJECT)
                && operation.path("parameters").valueStream().noneMatch(known -> known.path("name").asText().equals("project"))) {
            addParameter(operation, "project", "query",
                    lists ? "Narrows lists to this project" : "The caller's only project if it is not given, else default")
                    .putObject("schema").put("type", "string").put("pattern", "^" + Name.PROJECT.pattern() + "$");
        }
    }

    private void addRequest(ObjectNode operation, String path, Class<?> request) {
        for (RecordComponent part : request.getRecordComponents()) {
            if (part.getAnnotation(InPath.class) instanceof InPath place && path.contains("{" + part.getName() + "}")) {
                addParameter(operation, part.getName(), "path", place.value()).put("required", true)
                        .set("schema", schemas.ofParameter(part));
            } else if (part.isAnnotationPresent(InQuery.class) && part.getType().isRecord()) {
                addRequest(operation, path, part.getType());
            } else if (part.getAnnotation(InQuery.class) instanceof InQuery query) {
                addParameter(operation, RequestReader.queryName(part), "query", query.value())
                        .set("schema", schemas.ofParameter(part));
            } else if (part.getAnnotation(InBody.class) instanceof InBody body) {
                described(operation.putObject("requestBody"), body.value()).put("required", !body.optional())
                        .putObject("content").putObject(JSON)
                        .set("schema", part.getType() == byte[].class ? ApiJson.object() : schemas.of(part.getType()));
            }
        }
    }

    private static ObjectNode addParameter(ObjectNode operation, String name, String place, String description) {
        return described(operation.withArrayProperty("parameters").addObject().put("name", name).put("in", place), description);
    }

    private static ObjectNode described(ObjectNode object, String description) {
        return description.isEmpty() ? object : object.put("description", description);
    }

    private ObjectNode response(Endpoint<?, ?> endpoint, int status) {
        ObjectNode response = ApiJson.object().put("description", MEANINGS.getOrDefault(status, "Answered"));
        if (endpoint.transport() == Transport.EVENTS) {
            ObjectNode events = response.putObject("content").putObject("text/event-stream").putObject("x-events");
            feeds.forEach(feed -> events.set(feed.name(), schemas.of(feed.event())));
        } else if (endpoint.reply() == byte[].class || endpoint.transport() == Transport.DOWNLOAD) {
            response.putObject("content").putObject(ANY_TYPE.contains(endpoint.transport()) ? "*/*" : BYTES);
        } else if (!endpoint.method().equals("HEAD")) {
            response.putObject("content").putObject(JSON).set("schema", schemas.of(endpoint.reply()));
        }
        return response;
    }

    /** Such as {@code getDeploymentsByNameJobs}. */
    private static String id(Endpoint<?, ?> endpoint) {
        String path = endpoint.path().startsWith(Endpoint.BASE) ? endpoint.atRoot().path() : "/root" + endpoint.path();
        return Stream.of(path.replace("{", "by/").split("[^A-Za-z0-9]+")).filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining("", endpoint.method().toLowerCase(Locale.ROOT), ""));
    }

    /** The service whose package has its records. */
    private static String area(Endpoint<?, ?> endpoint) {
        return Stream.of(endpoint.reply(), endpoint.request())
                .filter(type -> type.isRecord() && type != Empty.class && type != Download.class
                        && type != StreamedDownload.class)
                .findFirst().map(Schemas::area).orElse(SERVER_AREA);
    }
}
