package io.lazuli.host.code;

import io.lazuli.host.identity.LinkedTokens;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.CloudService;
import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleDatabase;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.support.database.JdbcDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** What one run of an instance is given. */
final class InstanceContext implements RoleContext {

    private static final int MAX_EXIT_CODE = 255;

    private final CodeSpec spec;
    private final InstanceKey key;
    private final Map<String, String> settings;
    private final PeerBoard peers;
    private final System.Logger logger;
    private final QueueClient queues;
    private final CodePlace place;
    private final AtomicBoolean heartbeat = new AtomicBoolean();
    /** Null unless the role is an entity role. */
    private volatile KeyCalls keyCalls;
    private volatile boolean stopUnplanned;
    /** Set before the role gets this context. */
    private volatile NodeAccess node;
    private volatile List<RoleDatabase> databases = List.of();
    private volatile int exitCode;
    private volatile boolean stopping;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    InstanceContext(CodeSpec spec, PeerBoard peers, System.Logger logger, QueueClient queues) {
        this.spec = spec;
        this.key = spec.key();
        this.settings = spec.settings();
        this.peers = peers;
        this.logger = logger;
        this.queues = queues.with(() -> LinkedTokens.fetch(node.link()));
        this.place = spec.place();
    }

    @Override
    public String instanceId() {
        return spec.instanceId();
    }

    @Override
    public String deployment() {
        return key.deployment();
    }

    @Override
    public String role() {
        return key.role();
    }

    @Override
    public int index() {
        return isJob() ? 0 : key.index();
    }

    @Override
    public boolean isJob() {
        return spec.kind() == RoleKind.JOB;
    }

    @Override
    public List<String> arguments() {
        return spec.arguments();
    }

    @Override
    public void setExitCode(int code) {
        if (code < 0 || code > MAX_EXIT_CODE) {
            throw new IllegalArgumentException("an exit code is 0 to " + MAX_EXIT_CODE + ", not " + code);
        }
        exitCode = code;
    }

    int exitCode() {
        return exitCode;
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public List<Peer> peers() {
        return peers.peersOf(key);
    }

    @Override
    public System.Logger logger() {
        return logger;
    }

    @Override
    public boolean stopping() {
        return stopping;
    }

    @Override
    public boolean pause(Duration duration) throws InterruptedException {
        try {
            stopped.get(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return !stopping;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return false;
    }

    @Override
    public CompletionStage<Void> stopped() {
        return stopped.minimalCompletionStage();
    }

    @Override
    public String storageConnectionString() {
        requireKey("give endpoint(…) and a ManagedIdentityCredential to the SDK");
        return queues.access().connectionString();
    }

    @Override
    public String endpoint(CloudService service) {
        String url = spec.grant().identity().endpoints().get(service);
        if (url == null && !queues.access().hasKey()) {
            throw new IllegalStateException("the node of role " + role() + " knows no endpoint " + service);
        }
        return url != null ? url : RoleContext.super.endpoint(service);
    }

    private void requireKey(String remedy) {
        if (!queues.access().hasKey()) {
            throw new IllegalStateException("role " + role() + " has identity = on, and therefore no key; " + remedy);
        }
    }

    QueueClient queues() {
        return queues;
    }

    @Override
    public List<RoleDatabase> databases() {
        return databases;
    }

    @Override
    public RoleQueue queue(String name) {
        return queues.queue(name, stopped);
    }

    @Override
    public Map<String, String> traceHeaders() {
        return CurrentRequest.traceHeaders();
    }

    @Override
    public void heartbeat() {
        if (keyCalls != null) {
            keyCalls.heartbeat();
        } else if (!heartbeat.get()) {
            heartbeat.set(true);
        }
    }

    @Override
    public Path workDirectory() {
        try {
            return place.makeWorkDirectory();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the working directory", e);
        }
    }

    @Override
    public URI url(String deployment, String role) {
        // Within its own deployment the URL tells whether the caller is staged.
        String other = deployment.equals(deployment()) ? "" : "../" + InstanceKey.checkedName(deployment) + "/";
        return place.rolesUrl().resolve(other + InstanceKey.checkedName(role) + "/");
    }

    /** A heartbeat then counts only for the call that gives it. So neither the queue's receiver nor another key hides a hang. */
    void sendHeartbeatsTo(KeyCalls calls) {
        keyCalls = calls;
    }

    void markStopUnplanned() {
        stopUnplanned = true;
    }

    boolean isStopUnplanned() {
        return stopUnplanned;
    }

    @Override
    public <C> EntityRef<C> entity(Class<? extends EntityRole<C>> role, String entityKey) {
        return entity(node.roleOf(role), entityKey);
    }

    @Override
    public <C> EntityRef<C> entity(String role, String entityKey) {
        return node.entities().ref(InstanceKey.checkedName(role), entityKey);
    }

    @Override
    public <I, O> WorkflowRef<I, O> workflow(Class<? extends WorkflowRole<I, O>> role, String id) {
        return node.workflows().ref(node.roleOf(role), role, id);
    }

    @Override
    public <I, O> WorkflowRef<I, O> workflow(String role, String id, Class<I> input, Class<O> result) {
        return node.workflows().ref(InstanceKey.checkedName(role), id, input, result);
    }

    @Override
    public String workflowConnectionString() {
        return place.workflows().connectionString();
    }

    @Override
    public String workflowToken() {
        requireKey("the SDK gets its tokens by workflowConnectionString()");
        return place.workflows().token();
    }

    void loaded(RoleClassLoader loader, InstanceLog log) {
        node = new NodeAccess(spec, loader, log);
        databases = spec.grant().databases().stream().<RoleDatabase>map(access ->
                new JdbcDatabase(access.knownAs(), access.jdbcUrl(), access.user(), access.password(), loader)).toList();
    }

    NodeAccess node() {
        return node;
    }

    /** Whether there was a heartbeat since the last call. */
    boolean takeHeartbeat() {
        return heartbeat.getAndSet(false);
    }

    /** Runs what was to follow {@link #stopped} on a thread of its own: role code must not hold up whoever stops it. */
    void stop() {
        stopping = true;
        stopped.completeAsync(() -> null, task -> Thread.ofVirtual().start(task));
    }
}
