package io.lazuli.testkit;

import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleDatabase;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.workflow.WorkflowClient;
import io.lazuli.support.workflow.WorkflowCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What one run of an instance is given in a test. */
final class TestContext implements RoleContext {

    private static final int MAX_EXIT_CODE = 255;

    final TestCloud cloud;
    /** The index of an instance, or the number of a job's run. */
    final int number;
    private final String role;
    private final Map<String, String> settings;
    private final Optional<String> connectionString;
    private final Optional<List<String>> jobArguments;
    private final List<RoleDatabase> databases;
    private final TestLog log;
    private TestNode node;
    /** Null unless the role has a system of its own. */
    private volatile TestActors ownActors;
    private final CompletableFuture<Void> stopped = new Stopped();
    /** Guarded by the clock. */
    private final Set<Thread> interruptible = new HashSet<>();
    private volatile boolean stopping;
    private volatile boolean crashed;
    private volatile boolean waited;
    private volatile int exitCode;
    private Path workDirectory;

    TestContext(
            TestCloud cloud, String role, int number, Map<String, String> settings, Optional<String> connectionString,
            Optional<List<String>> jobArguments, List<RoleDatabase> databases) {
        this.cloud = cloud;
        this.role = role;
        this.number = number;
        this.settings = settings;
        this.connectionString = connectionString;
        this.jobArguments = jobArguments;
        this.databases = databases;
        this.log = new TestLog(instanceId());
    }

    @Override
    public String instanceId() {
        return deployment() + "/" + role + (isJob() ? "/run-" : "/") + number;
    }

    @Override
    public String deployment() {
        return TestCloud.DEPLOYMENT;
    }

    @Override
    public String role() {
        return role;
    }

    @Override
    public int index() {
        return isJob() ? 0 : number;
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public List<Peer> peers() {
        return cloud.instances.stream().filter(TestInstance::isRunning).map(TestInstance::context)
                .filter(other -> !isJob() && !other.isJob() && !other.equals(this))
                .map(other -> new Peer(other.instanceId(), other.role(), other.index(), "test-node", "Ready")).toList();
    }

    @Override
    public TestLog logger() {
        return log;
    }

    @Override
    public InstantSource clock() {
        return cloud.clock;
    }

    @Override
    public boolean stopping() {
        return stopping;
    }

    @Override
    public boolean pause(Duration duration) throws InterruptedException {
        Instant end = cloud.clock.after(duration);
        parkUntil(() -> end);
        return !stopping;
    }

    @Override
    public CompletionStage<Void> stopped() {
        return stopped;
    }

    @Override
    public String storageConnectionString() {
        return connectionString.orElseThrow(() -> new UnsupportedOperationException(
                "the testkit has no storage endpoint; name one with TestRole.storageConnectionString"));
    }

    @Override
    public List<RoleDatabase> databases() {
        return databases;
    }

    @Override
    public RoleQueue queue(String name) {
        return new MemoryRoleQueue(cloud.queue(name), this);
    }

    @Override
    public synchronized Path workDirectory() {
        try {
            if (workDirectory == null) {
                workDirectory = Files.createTempDirectory("lazuli-role").toAbsolutePath();
            }
            return workDirectory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public URI url(String deployment, String webRole) {
        for (TestInstance instance : cloud.instances) {
            if (instance instanceof TestWeb web && web.isRunning() && web.context.role.equals(webRole)) {
                return web.url();
            }
        }
        throw new IllegalStateException("start the web role '" + webRole + "' before a role asks for its URL");
    }

    @Override
    public boolean isJob() {
        return jobArguments.isPresent();
    }

    @Override
    public List<String> arguments() {
        return jobArguments.orElse(List.of());
    }

    @Override
    public void setExitCode(int code) {
        TestRole.checkRange("an exit code", code, 0, MAX_EXIT_CODE);
        exitCode = code;
    }

    @Override
    public <C> EntityRef<C> entity(Class<? extends EntityRole<C>> roleClass, String key) {
        return entity(cloud.instances.stream().filter(other -> other instanceof TestEntities<?> of && of.roleClass == roleClass)
                .map(other -> other.context.role).findFirst().orElseThrow(() -> new IllegalArgumentException(
                        "start " + roleClass.getName() + " before a role asks for its entities")), key);
    }

    @Override
    public <C> EntityRef<C> entity(String roleName, String key) {
        return node().client.ref(roleName, key);
    }

    @Override
    public <I, O> WorkflowRef<I, O> workflow(Class<? extends WorkflowRole<I, O>> roleClass, String id) {
        return workflows().ref(workflowRoleOf(roleClass), roleClass, id);
    }

    @Override
    public <I, O> WorkflowRef<I, O> workflow(String roleName, String id, Class<I> input, Class<O> result) {
        return workflows().ref(roleName, id, input, result);
    }

    WorkflowCode codeOf(WorkflowRole<?, ?> workflow, boolean holdsOnException) {
        return new WorkflowCode(workflow, this, () -> node().json, this::workflowRoleOf, holdsOnException);
    }

    private WorkflowClient workflows() {
        return new WorkflowClient(new TestBackend(cloud, Optional.of(this)), () -> node().json);
    }

    private String workflowRoleOf(Class<?> roleClass) {
        return cloud.instances.stream().filter(other -> other instanceof TestWorkflows<?, ?> of && of.roleClass() == roleClass)
                .map(other -> other.context.role).findFirst().orElseThrow(() -> new IllegalArgumentException(
                        "start " + roleClass.getName() + " before a role asks for its workflows"));
    }

    synchronized TestNode node() {
        if (node == null) {
            node = new TestNode(cloud);
        }
        return node;
    }

    void startOwnActors() {
        ownActors = TestActors.own(cloud.clock, this);
    }

    TestActors actors() {
        return ownActors != null ? ownActors : cloud.actors();
    }

    void closeOwnActors() throws InterruptedException {
        if (ownActors != null) {
            spareThisThread();
            ownActors.closeFromRole();
        }
    }

    int exitCode() {
        return exitCode;
    }

    boolean hasCrashed() {
        return crashed;
    }

    /** A role that waits in {@code onStart} needs the test to go on. */
    boolean hasWaited() {
        return waited;
    }

    /** Waits for the time or the instance's stop. */
    void parkUntil(Supplier<Instant> time) throws InterruptedException {
        waited = true;
        cloud.clock.park(this::stopping, time);
        if (crashed) {
            throw new InterruptedException("the instance has crashed");
        }
    }

    /** Runs code of this instance on a new thread. */
    Thread start(Runnable code) {
        synchronized (cloud.clock) {
            Thread thread = cloud.clock.start(instanceId(), code);
            interruptible.removeIf(other -> !other.isAlive());
            interruptible.add(thread);
            return thread;
        }
    }

    void spareThisThread() {
        cloud.clock.change(() -> interruptible.remove(Thread.currentThread()));
        Thread.interrupted();
    }

    void interrupt() {
        cloud.clock.change(() -> interruptible.forEach(Thread::interrupt));
    }

    void stop() {
        cloud.clock.change(() -> stopping = true);
        stopped.complete(null);
    }

    void crash() {
        cloud.clock.change(() -> {
            crashed = true;
            stopping = true;
            interrupt();
        });
        stop();
    }

    synchronized void close() throws IOException {
        if (workDirectory != null && Files.exists(workDirectory)) {
            try (Stream<Path> files = Files.walk(workDirectory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Lets the clock know of code that only waits for its stop. */
    private final class Stopped extends CompletableFuture<Void> {

        @Override
        public Void get() throws InterruptedException, ExecutionException {
            parkUntil(() -> Instant.MAX);
            return super.get();
        }

        @Override
        public Void join() {
            try {
                parkUntil(() -> Instant.MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return super.join();
        }
    }
}
