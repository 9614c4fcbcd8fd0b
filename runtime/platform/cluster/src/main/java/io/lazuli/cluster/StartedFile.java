package io.lazuli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a service manager that the start is over: the node serves, says why it does not, or waits for others. */
final class StartedFile {

    /** The launcher sets it under systemd, and waits for that file. */
    private static final String PROPERTY = "lazuli.started-file";
    private static final Logger LOG = LoggerFactory.getLogger(StartedFile.class);
    /** Replicas that still reach no majority then have had time to connect. */
    private static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(10);
    /** A node that does not serve by then depends on others, if it knows any. */
    private static final Duration OTHERS_TIMEOUT = Duration.ofSeconds(45);

    private StartedFile() {}

    /** Both conditions may block. */
    static void writeIfWaiting(ActorSystem<?> system, BooleanSupplier lacksMajority, BooleanSupplier knowsOthers) {
        if (file().isPresent()) {
            writeAfter(system, MAJORITY_TIMEOUT, lacksMajority);
            writeAfter(system, OTHERS_TIMEOUT, knowsOthers);
        }
    }

    private static void writeAfter(ActorSystem<?> system, Duration delay, BooleanSupplier waits) {
        system.scheduler().scheduleOnce(delay, () -> {
            if (waits.getAsBoolean()) {
                write();
            }
        }, system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    /** It blocks, and can be repeated. */
    static void write() {
        file().ifPresent(file -> {
            try {
                Files.writeString(file, "");
            } catch (IOException e) {
                LOG.warn("the service manager cannot be told of the start, and waits longer: {}", e.toString());
            }
        });
    }

    private static Optional<Path> file() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of);
    }
}
