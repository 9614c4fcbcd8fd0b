package io.lazuli.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.AbstractSchedulerBase;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.LoggingAdapter;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** The actor system of one test. Its threads and timers are those of the {@link TestClock}. */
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

    /** Pekko makes its scheduler by reflection, on the thread that creates the system. */
    private static final ThreadLocal<TestClock> STARTING = new ThreadLocal<>();

    private final TestClock clock;
    private final ActorSystem<Void> system;

    /** @param more settings of plug-ins; the clock waits only for dispatchers with the {@code default-executor} */
    TestActors(TestClock clock, Config more) {
        this.clock = clock;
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

    ActorSystem<Void> system() {
        return system;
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
