package io.lazuli.testkit;

import com.sun.net.httpserver.HttpHandler;
import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityRole;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleDatabase;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRole;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.support.database.JdbcDatabase;
import io.lazuli.support.entity.QueueFeed;
import io.lazuli.support.persistence.TypeWarnings;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The keys of a role. Each {@code start} makes one more instance and returns when it is Ready or has failed. Values out of range
 * cause an {@link IllegalArgumentException}.
 */
public final class TestRole {

    private final TestCloud cloud;
    private final String name;
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, RoleDatabase> databases = new LinkedHashMap<>();
    private Optional<String> connectionString = Optional.empty();
    private String queue;
    private boolean queueNamed;
    private int concurrency = 1;
    private int maxAttempts = QueueOptions.NONE.maxAttempts();
    private long retryDelayMillis = QueueOptions.NONE.retryDelayMillis();
    private boolean base64;
    private boolean ownActorSystem;
    private boolean holdsOnException;
    private boolean rejectsChangedValues;

    TestRole(TestCloud cloud, String name) {
        this.cloud = cloud;
        this.name = name;
        this.queue = name;
    }

    /** Adds one of the role's {@code settings}. */
    public TestRole setting(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** For a role that uses an Azure SDK. The testkit has no storage endpoint of its own. */
    public TestRole storageConnectionString(String value) {
        connectionString = Optional.of(value);
        return this;
    }

    /** Adds one of the role's {@code databases}. The testkit runs no server, and makes no settings of these values. */
    public TestRole database(String databaseName, String jdbcUrl, String user, String password) {
        databases.put(databaseName,
                new JdbcDatabase(databaseName, jdbcUrl, user, password, Thread.currentThread().getContextClassLoader()));
        return this;
    }

    /** The queue that the role takes. For a queue role the default is its name. */
    public TestRole queue(String queueName) {
        queue = queueName;
        queueNamed = true;
        return this;
    }

    /** 1 to 1,000. The default here is 1, so that a test sees messages handled in order. */
    public TestRole concurrency(int handlers) {
        checkRange("concurrency", handlers, 1, QueueOptions.MAX_CONCURRENCY);
        concurrency = handlers;
        return this;
    }

    /** 1 to 1,000. The default is 5. */
    public TestRole maxAttempts(int attempts) {
        checkRange("max-attempts", attempts, 1, QueueOptions.MAX_ATTEMPTS);
        maxAttempts = attempts;
        return this;
    }

    /** 0 to 1 h. The default is 1 s. It doubles with each attempt. */
    public TestRole retryDelay(Duration delay) {
        checkRange("retry-delay in ms", delay.toMillis(), 0, QueueOptions.MAX_RETRY_DELAY_MILLIS);
        retryDelayMillis = delay.toMillis();
        return this;
    }

    /**
     * As {@code actor-system = own} of an actor or entity role. Each instance gets a system with the {@code application.conf} and
     * the {@code reference.conf} files of the class path. If those are broken, its start throws the cause.
     */
    public TestRole ownActorSystem() {
        ownActorSystem = true;
        return this;
    }

    /** As {@code encoding = base64}. */
    public TestRole base64() {
        base64 = true;
        return this;
    }

    /** As {@code hold-on-exception = true} of a workflow role. */
    public TestRole holdOnException() {
        holdsOnException = true;
        return this;
    }

    /** As {@code changed-values = reject} of an actor or entity role. Without it, {@link TestInstance#logs} has a warning. */
    public TestRole rejectChangedValues() {
        rejectsChangedValues = true;
        return this;
    }

    /** Starts a worker. */
    public TestInstance start(WorkerRole role) {
        return started(new TestInstance(context(Optional.empty())), role);
    }

    /** Starts a queue role and creates its queue. */
    public TestInstance start(QueueRole role) {
        TestContext context = context(Optional.empty());
        return started(new TestInstance(context), handlers(role, context));
    }

    /** Starts a web role on a free port of the loopback address. */
    public TestWeb start(HttpHandler role) {
        TestWeb web = new TestWeb(context(Optional.empty()));
        return started(web, web.serving(role));
    }

    /** Starts an actor role. It takes commands from a queue if {@link #queue} has named one. */
    public <M> TestActor<M> start(ActorRole<M> role) {
        TestContext context = withActors(context(Optional.empty()));
        TestActor<M> actor = new TestActor<>(context, context.actors().system(), warnings(context));
        return started(actor, actor.running(role, queueNamed ? Optional.of(feed -> handlers(feed, context)) : Optional.empty()));
    }

    /**
     * Starts the only instance of an entity role. It takes commands from a queue if {@link #queue} has named one.
     *
     * @param role is called for each start of a key, such as {@code Cart::new}
     */
    public <C> TestEntities<C> startEntities(Supplier<? extends EntityRole<C>> role) {
        TestContext context = context(Optional.empty());
        if (context.number > 0) {
            throw new IllegalStateException("the entity role '" + name + "' runs already");
        }
        TestEntities<C> entities = new TestEntities<>(withActors(context), role, warnings(context));
        QueueFeed feed = new QueueFeed(context.node().client, context.node().json);
        return started(entities, entities.running(queueNamed ? Optional.of(handlers(feed, context)) : Optional.empty()));
    }

    /**
     * Starts an instance of a workflow role.
     *
     * @throws IllegalArgumentException if the class or one of its steps is not declared as the cloud needs it
     */
    public <I, O> TestWorkflows<I, O> startWorkflows(WorkflowRole<I, O> role) {
        TestWorkflows<I, O> workflows = new TestWorkflows<>(context(Optional.empty()), role, holdsOnException);
        return started(workflows, workflows.worker());
    }

    /** Starts a run of a job. {@link TestInstance#exitCode} waits for its end. */
    public TestInstance startJob(WorkerRole job, String... arguments) {
        return started(new TestInstance(context(Optional.of(List.of(arguments)))), job);
    }

    private QueueHandlers handlers(QueueRole role, TestContext context) {
        QueueOptions options = new QueueOptions(
                queue, concurrency, maxAttempts, base64, retryDelayMillis, QueueOptions.NONE.visibilityTimeoutMillis());
        return new QueueHandlers(role, options.withName(role.queueName(context).orElse(queue)), context);
    }

    private TypeWarnings warnings(TestContext context) {
        return new TypeWarnings(context.logger(), status -> {}, rejectsChangedValues);
    }

    private TestContext withActors(TestContext context) {
        if (ownActorSystem) {
            context.startOwnActors();
        }
        return context;
    }

    static void checkRange(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", not " + value);
        }
    }

    /** An instance takes the index of one that has ended. Runs of jobs count on. */
    private TestContext context(Optional<List<String>> jobArguments) {
        boolean job = jobArguments.isPresent();
        Set<Integer> taken = cloud.instances.stream().filter(other -> job || other.isRunning()).map(other -> other.context)
                .filter(other -> other.role().equals(name) && other.isJob() == job)
                .map(other -> other.number).collect(Collectors.toSet());
        int number = job ? 1 : 0;
        while (taken.contains(number)) {
            number++;
        }
        return new TestContext(
                cloud, name, number, Map.copyOf(settings), connectionString, jobArguments, List.copyOf(databases.values()));
    }

    private <T extends TestInstance> T started(T instance, WorkerRole code) {
        cloud.instances.add(instance);
        instance.start(code);
        return instance;
    }
}
