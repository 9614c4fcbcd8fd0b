package io.lazuli.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.role.RoleContext;
import io.lazuli.support.actors.OwnSystemConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractSchedulerBase;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.LoggingAdapter;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** The actor system of one test, or of one of its instances. Its threads and timers are those of the {@link TestClock}. */
final class TestActors {

    private static final String SETTINGS = """
            pekko {
              daemonic = on
              log-dead-letters = off
              jvm-exit-on-fatal-error = off
              jvm-shutdown-hooks = off
              # If that module is present, its timer would make a month take minutes.
              cluster.distributed-data.serializer-cache-time-to-live = 36500 d
              scheduler.implementation = "%s"
              actor.internal-dispatcher = pekko.actor.default-dispatcher
              actor.default-blocking-io-dispatcher.executor = default-executor
            }
            """.formatted(ClockScheduler.class.getName());

    /** Its threads wait for sockets without end, so the clock must not wait for them. */
    private static final String SELECTOR_DISPATCHER = "pekko.io.pinned-dispatcher";
    private static final Config ON_CLOCK = ConfigFactory.parseString("type = Dispatcher, executor = default-executor");

    /** Pekko makes its scheduler by reflection, on the thread that creates the system. */
    private static final ThreadLocal<TestClock> STARTING = new ThreadLocal<>();

    private final TestClock clock;
    private final ActorSystem<Void> system;
    private final Supplier<String> parentNames;

    /** @param more settings of plug-ins; the clock waits only for dispatchers with the {@code default-executor} */
    TestActors(TestClock clock, Config more) {
        this(clock, more, () -> "role-" + UUID.randomUUID());
    }

    private TestActors(TestClock clock, Config more, Supplier<String> parentNames) {
        this.clock = clock;
        this.parentNames = parentNames;
        Config config = more.withFallback(ConfigFactory.parseString(SETTINGS)).withFallback(ConfigFactory.defaultReference());
        // Pekko's threads would log while one of them initializes SLF4J, which warns of that.
        LoggerFactory.getILoggerFactory();
        STARTING.set(clock);
        try {
            system = ActorSystem.create(Behaviors.empty(), "roles", BootstrapSetup.create(config.resolve())
                    .withDefaultExecutionContext(ExecutionContext.fromExecutor(task -> clock.start("actors", task))));
        } finally {
            STARTING.remove();
        }
    }

    /** The system of one instance with {@code actor-system = own}. Its files are those of the test's class path. */
    static TestActors own(TestClock clock, RoleContext instance) {
        Config config = ConfigFactory.parseString(SETTINGS).withFallback(
                OwnSystemConfig.load(Thread.currentThread().getContextClassLoader(), instance.settings(), instance.logger()));
        return new TestActors(clock, onClock(config.root(), List.of()).toConfig(), () -> OwnSystemConfig.PARENT_ACTOR);
    }

    /** Any object can be a dispatcher. One that names neither a type nor an executor has those of the default dispatcher. */
    private static ConfigObject onClock(ConfigObject object, List<String> path) {
        ConfigObject changed = object;
        for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
            if (entry.getValue() instanceof ConfigObject inner) {
                List<String> innerPath = Stream.concat(path.stream(), Stream.of(entry.getKey())).toList();
                changed = changed.withValue(entry.getKey(), onClock(inner, innerPath));
            }
        }
        return isDispatcher(object) && !String.join(".", path).equals(SELECTOR_DISPATCHER)
                ? ON_CLOCK.root().withFallback(changed) : changed;
    }

    private static boolean isDispatcher(ConfigObject object) {
        return text(object, "type").matches("(Pinned)?Dispatcher") || text(object, "executor").endsWith("-executor");
    }

    private static String text(ConfigObject object, String key) {
        return object.containsKey(key) && object.get(key).unwrapped() instanceof String text ? text : "";
    }

    ActorSystem<Void> system() {
        return system;
    }

    /** Starts the parent of an instance's actors. */
    <T> ActorRef<T> spawn(Behavior<T> parent) {
        return system.systemActorOf(parent, parentNames.get(), Props.empty());
    }

    /** As {@link #close}, for the thread of an instance. */
    void closeFromRole() throws InterruptedException {
        system.terminate();
        clock.park(system.getWhenTerminated().toCompletableFuture(), Long.MAX_VALUE);
    }

    void close() {
        system.terminate();
        clock.await("the actors to stop", system.whenTerminated()::isCompleted);
    }

    static final class ClockScheduler extends AbstractSchedulerBase {

        private static final double TICKS_PER_SECOND = 1_000;

        private final TestClock clock = STARTING.get();

        ClockScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

        @Override
        public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
            if (delay.toNanos() <= 0) {
                executor.execute(task);
                return new Scheduled(() -> false, new AtomicBoolean());
            }
            return new Scheduled(
                    clock.schedule(Duration.ofNanos(delay.toNanos()), () -> executor.execute(task)), new AtomicBoolean());
        }

        /** A task takes no time here, so a fixed rate is a fixed delay. */
        @Override
        @SuppressWarnings("deprecation")
        public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext executor) {
            return scheduleWithFixedDelay(first, interval, task, executor);
        }

        @Override
        public double maxFrequency() {
            return TICKS_PER_SECOND;
        }
    }

    private record Scheduled(BooleanSupplier removal, AtomicBoolean cancelled) implements Cancellable {

        @Override
        public boolean cancel() {
            return removal.getAsBoolean() && cancelled.compareAndSet(false, true);
        }

        @Override
        public boolean isCancelled() {
            return cancelled.get();
        }
    }
}
