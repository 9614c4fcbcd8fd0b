package io.lazuli.role;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What an instance knows of itself and its cloud. All methods may be called from any thread. */
public interface RoleContext {

    /** {@code deployment/role/index}, unique in the cloud. In a job it is {@code deployment/role/run-NUMBER}. */
    String instanceId();

    String deployment();

    String role();

    /** 0 to the number of instances − 1; a replaced instance has its predecessor's index. 0 in a job. */
    int index();

    /** The role's settings: those of the package, overridden by those given when deploying. */
    Map<String, String> settings();

    /** The setting's value. @throws IllegalArgumentException if there is none */
    default String setting(String name) {
        return Optional.ofNullable(settings().get(name))
                .orElseThrow(() -> new IllegalArgumentException("no setting '" + name + "' in role " + role()));
    }

    /** The other instances of this deployment, of all roles, as last heard of. Empty in a job. */
    List<Peer> peers();

    /** Writes to the instance's log, which {@code lazuli logs} shows. */
    System.Logger logger();

    /** The machine's time. In the testkit it is the time that the test moves. */
    default InstantSource clock() {
        return InstantSource.system();
    }

    boolean stopping();

    /** Waits, less long if the instance is asked to stop meanwhile; false if it is. For a worker's loop. */
    boolean pause(Duration duration) throws InterruptedException;

    /** Completes when the instance is asked to stop. */
    CompletionStage<Void> stopped();

    /**
     * For any Azure Storage SDK.
     *
     * @throws IllegalStateException with {@code identity = on}, because it would hold a key; use {@link #endpoint} then
     */
    String storageConnectionString();

    /**
     * The URL of a service, without a slash at its end. With {@code identity = on} those of storage have HTTPS, and an Azure SDK
     * takes one together with a {@code ManagedIdentityCredential}.
     *
     * @throws IllegalStateException if the role is not told of this service
     */
    default String endpoint(CloudService service) {
        String field = service + "Endpoint=";
        return Stream.of(storageConnectionString().split(";"))
                .filter(part -> part.regionMatches(true, 0, field, 0, field.length())).findFirst()
                .orElseThrow(() -> new IllegalStateException("role " + role() + " has no endpoint " + service))
                .substring(field.length());
    }

    /** A queue of the deployment's storage account; nothing is created or checked by this call. */
    RoleQueue queue(String name);

    /** The SQL databases that the deployment names in {@code databases}, in that order. This call connects to none. */
    default List<RoleDatabase> databases() {
        return List.of();
    }

    /**
     * One of {@link #databases()}.
     *
     * @throws IllegalArgumentException if the deployment does not name it
     */
    default RoleDatabase database(String name) {
        return databases().stream().filter(database -> database.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("role " + role() + " has no database '" + name
                        + "'; name it in 'databases' of service.conf, or in a test by TestRole.database"));
    }

    /**
     * Tells the cloud that this instance makes progress. If the role has {@code heartbeat} in {@code service.conf}, an
     * instance that is Ready and does not call this for so long is recycled. Without that key the call has no effect.
     * It only sets a flag, so it may be called for every piece of work.
     *
     * <p>An entity role need not call it: it is recycled when one call of a key holds its thread for so long. A heartbeat on that
     * thread restarts this time, and one on any other thread has no effect.
     */
    default void heartbeat() {}

    /**
     * The headers that tie a call to the web request that this thread handles: {@code X-Request-Id}, and {@code traceparent} and
     * {@code tracestate} if it is traced. Add them to calls to storage and to other roles; {@link #queue} does so itself. They
     * are not part of a storage signature.
     *
     * @return an immutable map; empty on a thread that handles no web request
     */
    default Map<String, String> traceHeaders() {
        return Map.of();
    }

    /**
     * A directory of this instance alone, as an absolute path. It is empty at each start and removed when the instance
     * ends. Relative paths do not lead here, because instances share a process.
     *
     * @throws java.io.UncheckedIOException if it cannot be made, as on a full disk
     * @throws UnsupportedOperationException in a context that is not the cloud's and has no directory
     */
    default Path workDirectory() {
        throw new UnsupportedOperationException("this context has no working directory");
    }

    /** As {@link #url(String, String)}, for a web role of this deployment. */
    default URI url(String role) {
        return url(deployment(), role);
    }

    /**
     * Where this instance reaches a web role through the gateway, without DNS. The URL has a path that ends with a slash,
     * so add to it without a leading one: {@code url("shop", "api").resolve("orders/7")}. It is not meant for browsers.
     * This call does not check that the role exists.
     *
     * @throws IllegalArgumentException if no deployment or role can have such a name
     * @throws UnsupportedOperationException in a context that is not the cloud's and has no gateway
     */
    default URI url(String deployment, String role) {
        throw new UnsupportedOperationException("this context has no gateway");
    }

    /**
     * A key of the entity role of this deployment that has this class. Nothing is started or sent by this call.
     *
     * @param key 1 to 512 bytes in UTF-8; letter case counts
     * @throws IllegalArgumentException if no entity can have this key, or not exactly one role has this class
     * @throws UnsupportedOperationException in a context that is neither the cloud's nor the testkit's
     */
    default <C> EntityRef<C> entity(Class<? extends EntityRole<C>> role, String key) {
        throw new UnsupportedOperationException("this context has no entities");
    }

    /** As {@link #entity(Class, String)}, by the role's name. This call does not check that the role exists. */
    default <C> EntityRef<C> entity(String role, String key) {
        throw new UnsupportedOperationException("this context has no entities");
    }

    /** An instance of an actor role of this deployment. This call does not check that it exists. */
    default <M> EntityRef<M> actor(String role, int index) {
        return entity(role, Integer.toString(index));
    }

    /**
     * A workflow of the role of this deployment that has this class. Nothing is started or sent by this call.
     *
     * @param id 1 to 200 bytes in UTF-8, without control characters and without {@code @} in front. Letter case counts. All
     *     workflow roles of a deployment share the ids
     * @throws IllegalArgumentException if no workflow can have this id, or not exactly one role has this class
     * @throws UnsupportedOperationException in a context that is neither the cloud's nor the testkit's
     */
    default <I, O> WorkflowRef<I, O> workflow(Class<? extends WorkflowRole<I, O>> role, String id) {
        throw new UnsupportedOperationException("this context has no workflows");
    }

    /** As {@link #workflow(Class, String)}, by the role's name. This call does not check that the role exists. */
    default <I, O> WorkflowRef<I, O> workflow(String role, String id, Class<I> input, Class<O> result) {
        throw new UnsupportedOperationException("this context has no workflows");
    }

    /**
     * Where a Durable Task SDK reaches the hub of this deployment. It is a secret, because its hub's name may be
     * signed. Where it is not, the SDK may need {@link #workflowToken()} too.
     *
     * @throws UnsupportedOperationException in a context that is not the cloud's
     */
    default String workflowConnectionString() {
        throw new UnsupportedOperationException("this context has no workflow port");
    }

    /**
     * The bearer token for {@link #workflowConnectionString()}. It is a secret, and valid for this deployment's hub alone.
     *
     * @throws IllegalStateException with {@code identity = on}, where the SDK gets its tokens itself
     * @throws UnsupportedOperationException in a context that is not the cloud's
     */
    default String workflowToken() {
        throw new UnsupportedOperationException("this context has no workflow port");
    }

    /** Whether this is a run of a job, which is done when it returns. Also true for a worker under {@code lazuli run}. */
    default boolean isJob() {
        return false;
    }

    /** What {@code lazuli run} was given for this run: at most 256 arguments of 4,096 characters together. Otherwise empty. */
    default List<String> arguments() {
        return List.of();
    }

    /**
     * Sets the code that this run of a job ends with, without ending it. Any but 0 makes the run Failed. The default is 0.
     * After an exception, 0 becomes 1. Outside of a job the code has no effect.
     *
     * @throws IllegalArgumentException unless the code is 0 to 255
     */
    default void setExitCode(int code) {}

    /** @param state the word that {@code lazuli ps} shows, e.g. {@code Ready} */
    record Peer(String instanceId, String role, int index, String node, String state) {}
}
