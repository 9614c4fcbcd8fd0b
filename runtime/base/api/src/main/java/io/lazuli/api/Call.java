package io.lazuli.api;

import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** What a handler can know of a request beside its record. Only the thread that calls the handler may use its body. */
public interface Call {

    /** After so long the server answers 503, which clients repeat. */
    long timeoutMillis();

    Caller caller();

    /** Empty if the client does not number its attempts. */
    Optional<Attempt> attempt();

    /** The highest format level that the client understands. Only command lines name it. */
    OptionalInt clientFormatLevel();

    /**
     * The project that the request names by the parameter {@code project}, else the caller's only one. New things go there, or
     * to {@link Resource#DEFAULT_PROJECT} if it is empty.
     */
    Optional<String> project();

    /**
     * The project in which the request was admitted. Its resource may have changed hands since, so the resource's one writer
     * compares. It is empty if a grant on the cloud has admitted the request, and for {@link Target#ANY}.
     */
    Optional<String> admittedIn();

    /**
     * Adds a few words to the request's entry in the audit log, such as {@code role web to 3}. They must hold no key, secret or
     * value of a setting. Any thread, until the handler's stage completes.
     */
    default void note(String detail) {}

    /** Has the request recorded as the reading of a key or secret. Any thread, until the handler's stage completes. */
    default void disclose() {}

    /**
     * Tells the audit log what the request acts on, where its endpoint's target does not. The owners of that resource see the
     * entry. Any thread, until the handler's stage completes.
     *
     * @param project owns the resource; empty for the cloud
     */
    default void actsOn(Resource resource, String project) {}

    /** Whether the request has come over TLS or from this machine, so that it and its answer may hold the cloud's own keys. */
    boolean isConfidential();

    /** The host by which this client reaches the other ports of the node. */
    String host();

    /** Where this client reaches the service {@code blob}, {@code queue} or {@code table} of an account. */
    URI storageEndpoint(String service, String account);

    /**
     * Receives the body of an {@link Endpoint.Transport#UPLOAD}.
     *
     * @param use gets the body as a file, which is removed when its stage completes
     * @throws ApiException if the body is no package or too large, or if too many uploads are under way
     */
    <T> CompletionStage<T> upload(Function<Path, CompletionStage<T>> use);

    /** The body of an {@link Endpoint.Transport#STREAM}, for one thread that may block. The server closes it with its answer. */
    InputStream stream();
}
