package io.lazuli.testkit;

import com.typesafe.config.ConfigFactory;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.support.persistence.PersistenceScopes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Runs roles in a plain test, with queues in memory and a time that only the test moves.
 *
 * <pre>{@code
 * try (TestCloud cloud = new TestCloud()) {
 *     cloud.role("orders").start(new Orders());
 *     cloud.queue("orders").put("two pizzas");
 *     cloud.settle();
 *     assertEquals(List.of("two pizzas"), cloud.queue("kitchen").texts());
 * }
 * }</pre>
 *
 * <p>A method that waits throws an {@link AssertionError} after 60 s of real time, with the stacks of the roles' threads.
 */
public final class TestCloud implements AutoCloseable {

    static final String DEPLOYMENT = "test";

    final TestClock clock;
    final TestHub hub;
    final List<TestInstance> instances = new CopyOnWriteArrayList<>();
    private final Map<String, TestQueue> queues = new ConcurrentHashMap<>();
    private final Map<String, TestJournal> journals = new ConcurrentHashMap<>();
    final TestReminders reminders = new TestReminders(this);
    /** Null until an actor role starts. */
    private TestActors actors;

    /** Begins at 2030-01-01T00:00:00Z. */
    public TestCloud() {
        this(Instant.parse("2030-01-01T00:00:00Z"));
    }

    /** Begins at the given time. */
    public TestCloud(Instant start) {
        clock = new TestClock(start);
        hub = new TestHub(clock);
    }

    /** Sets how long methods wait, in real time. */
    public TestCloud patience(Duration realTime) {
        clock.patience(realTime);
        return this;
    }

    /** Describes a role of the deployment {@code test}, as its block in {@code service.conf} would. */
    public TestRole role(String name) {
        return new TestRole(this, name);
    }

    /**
     * The test's view of a queue. This call does not create it.
     *
     * @throws IllegalArgumentException if no queue can have this name
     */
    public TestQueue queue(String name) {
        QueueOptions.checkName(name, "");
        return queues.computeIfAbsent(name, absent -> new TestQueue(this, name));
    }

    /** The events or the durable state of a persistence id. */
    public TestJournal journal(String persistenceId) {
        return journals.computeIfAbsent(persistenceId, absent -> new TestJournal());
    }

    /** What {@code context.clock()} tells the roles. */
    public Instant now() {
        return clock.instant();
    }

    /**
     * Waits until the roles have done all that they can without time passing. Then actors have no messages, and all other code
     * has returned or waits in {@code pause}, {@code receive} or for {@code stopped}.
     */
    public void settle() {
        clock.settle();
    }

    /**
     * Moves the time. Pauses, retry delays, visibility timeouts and the timers of actors and workflows end in their order. The
     * roles settle before and after each.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time cannot move back: " + duration);
        }
        clock.advance(duration);
    }

    /** Waits for a condition without moving the time. For roles that sleep or have threads of their own. */
    public void await(BooleanSupplier condition) {
        clock.await("the condition", condition);
    }

    /**
     * Stops all instances.
     *
     * @throws AssertionError if one has failed and the test has not asked for its {@link TestInstance#failure}, or if a
     *     workflow is held and nobody has looked at its state
     */
    @Override
    public void close() {
        try {
            instances.forEach(instance -> instance.context.stop());
            instances.forEach(TestInstance::stop);
        } finally {
            if (actors != null) {
                actors.close();
            }
        }
        instances.forEach(TestInstance::throwUnseenFailure);
        clock.change(hub::throwUnseenHold);
    }

    synchronized TestActors actors() {
        if (actors == null) {
            actors = new TestActors(clock, ConfigFactory.parseString(PersistenceScopes.SETTINGS));
        }
        return actors;
    }
}
