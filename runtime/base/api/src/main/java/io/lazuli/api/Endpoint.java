package io.lazuli.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One method at one path of the management API. The server routes by it, clients call by it, and the OpenAPI document is made
 * from it.
 *
 * @param path from the root of the server; {@code {name}} stands for the request's component of that name
 * @param request a record whose components are {@link InPath}, {@link InQuery} or {@link InBody}
 * @param reply a record or {@code JsonNode}, which is sent as JSON; or {@code byte[]} or {@link Download}
 * @param statuses of the answers that carry a reply, the usual one first; errors have an {@link ErrorReply}
 * @param target where the caller needs the permission
 * @param changes whether the audit log records a request as a change
 * @param discloses whether it records a request as a disclosure, as for all that reveal secrets. That goes before a change
 */
public record Endpoint<Q extends Record, R>(
        String method, String path, String summary, Permission permission, Reveals reveals, Class<Q> request, Class<R> reply,
        List<Integer> statuses, Transport transport, Target target, boolean changes, boolean discloses) {

    /** The path below which all endpoints are, except those {@link #atRoot}. */
    public static final String BASE = "/api/v1";

    /** How the bodies of a request and of its answer travel. */
    public enum Transport {
        /** Both are small and held in memory. */
        BUFFERED,
        /** The request brings a role package, which the handler takes with {@link Call#upload}. */
        UPLOAD,
        /** The request brings bytes without a limit, which the handler reads from {@link Call#stream}. */
        STREAM,
        /** A small request for a {@link Download} or a {@link StreamedDownload}. The handler limits its own time. */
        DOWNLOAD,
        /** The answer is a stream of server-sent events, of all {@link Feed}s. */
        EVENTS,
        /** The server passes on what is not JSON: pages, metrics, the storage protocol, WebSockets. */
        OPAQUE
    }

    public Endpoint {
        Objects.requireNonNull(permission, "permission");
        Objects.requireNonNull(reveals, "reveals");
        Objects.requireNonNull(target, "target");
        statuses = List.copyOf(statuses);
        discloses = discloses || reveals == Reveals.SECRETS;
    }

    public static <Q extends Record, R> Endpoint<Q, R> get(
            String path, Permission permission, Class<Q> request, Class<R> reply, String summary) {
        return of("GET", path, permission, request, reply, summary);
    }

    public static <Q extends Record, R> Endpoint<Q, R> post(
            String path, Permission permission, Class<Q> request, Class<R> reply, String summary) {
        return of("POST", path, permission, request, reply, summary);
    }

    public static <Q extends Record, R> Endpoint<Q, R> put(
            String path, Permission permission, Class<Q> request, Class<R> reply, String summary) {
        return of("PUT", path, permission, request, reply, summary);
    }

    public static <Q extends Record, R> Endpoint<Q, R> delete(
            String path, Permission permission, Class<Q> request, Class<R> reply, String summary) {
        return of("DELETE", path, permission, request, reply, summary);
    }

    /** An endpoint at {@code path} below {@link #BASE} that answers 200, reveals nothing and acts on the cloud. */
    public static <Q extends Record, R> Endpoint<Q, R> of(
            String method, String path, Permission permission, Class<Q> request, Class<R> reply, String summary) {
        return new Endpoint<>(
                method, BASE + path, summary, permission, Reveals.NOTHING, request, reply, List.of(200), Transport.BUFFERED,
                Target.CLOUD, !method.equals("GET") && !method.equals("HEAD"), false);
    }

    public Endpoint<Q, R> answering(Integer... others) {
        return new Endpoint<>(method, path, summary, permission, reveals, request, reply, List.of(others), transport, target,
                changes, discloses);
    }

    public Endpoint<Q, R> revealing(Reveals what) {
        return new Endpoint<>(method, path, summary, permission, what, request, reply, statuses, transport, target, changes,
                discloses);
    }

    public Endpoint<Q, R> by(Transport other) {
        return new Endpoint<>(method, path, summary, permission, reveals, request, reply, statuses, other, target, changes,
                discloses);
    }

    public Endpoint<Q, R> on(Target other) {
        return new Endpoint<>(method, path, summary, permission, reveals, request, reply, statuses, transport, other, changes,
                discloses);
    }

    /** For an endpoint that only looks, although its method is not GET. */
    public Endpoint<Q, R> changingNothing() {
        return new Endpoint<>(method, path, summary, permission, reveals, request, reply, statuses, transport, target, false,
                discloses);
    }

    /** For an endpoint that reveals only data, but whose requests the audit log records one by one. */
    public Endpoint<Q, R> disclosing() {
        return new Endpoint<>(method, path, summary, permission, reveals, request, reply, statuses, transport, target, changes,
                true);
    }

    /**
     * What a request acts on, from its path and query. It is empty if a grant of any scope admits the request.
     *
     * @param project {@link Call#project}
     * @throws ApiException 400 if the resource's name breaks its rule, or is given twice
     */
    public Optional<Resource> resourceOf(RawRequest raw, Optional<String> project) {
        return target.of(path, raw, project);
    }

    /** For a route of the server itself. It throws an {@link ApiException} if a declared name or range is broken. */
    public Q read(RawRequest raw) {
        return RequestReader.read(request, raw);
    }

    /** The same, not below {@link #BASE}. */
    public Endpoint<Q, R> atRoot() {
        return at(path.substring(BASE.length()));
    }

    /** The same at another path from the root of the server. */
    public Endpoint<Q, R> at(String other) {
        return new Endpoint<>(method, other, summary, permission, reveals, request, reply, statuses, transport, target, changes,
                discloses);
    }

    /** Whether a component of its request is {@link InBody}. */
    public boolean hasBody() {
        return Stream.of(request.getRecordComponents()).anyMatch(part -> part.isAnnotationPresent(InBody.class));
    }

    /** The {@link InBody#maxBytes} of its request; 0 if there is none. */
    public int maxBodyBytes() {
        return Stream.of(request.getRecordComponents()).map(part -> part.getAnnotation(InBody.class)).filter(Objects::nonNull)
                .mapToInt(InBody::maxBytes).sum();
    }

    /** The path and the query that a client sends, escaped. Components that are null are left out of the query. */
    public String uri(Q values) {
        return RequestWriter.uri(path, values);
    }

    /** The body that a client sends; empty if the request has none, or if it is an upload or a stream. */
    public Optional<byte[]> body(Q values) {
        return RequestWriter.body(values);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
