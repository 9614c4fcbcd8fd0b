package io.lazuli.host.code;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystemImpl;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.util.control.NonFatal;

/**
 * Makes the actor system of one run. Pekko's factories cannot be used: they leave threads behind when a dispatcher or a mailbox
 * is misconfigured or a class is missing, and they do not tell which error has ended a system.
 */
final class OwnSystemFactory {

    private OwnSystemFactory() {}

    /**
     * Returns a system that has not started. If it throws, it leaves no thread.
     *
     * @param fatalErrors is told in the place of Pekko, which would exit or try to terminate the system
     */
    static ActorSystemImpl create(Config config, ClassLoader loader, Consumer<Throwable> fatalErrors) throws IOException {
        // Pekko's threads would log while one of them initializes SLF4J, which warns of that.
        LoggerFactory.getILoggerFactory();
        AtomicReference<Scheduler> started = new AtomicReference<>();
        try {
            return new ActorSystemImpl("roles", config, loader, Option.empty(), Option.empty(), ActorSystemSetup.empty()) {
                @Override
                public Scheduler createScheduler() {
                    started.set(super.createScheduler());
                    return started.get();
                }

                @Override
                public Thread.UncaughtExceptionHandler uncaughtExceptionHandler() {
                    Thread.UncaughtExceptionHandler ofPekko = super.uncaughtExceptionHandler();
                    return (thread, error) -> {
                        if (error instanceof Error && !NonFatal.apply(error)) {
                            fatalErrors.accept(error);
                        } else {
                            ofPekko.uncaughtException(thread, error);
                        }
                    };
                }
            };
        } catch (Throwable e) {
            if (started.get() instanceof Closeable scheduler) {
                scheduler.close();
            }
            throw e;
        }
    }
}
