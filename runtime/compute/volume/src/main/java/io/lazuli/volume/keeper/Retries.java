package io.lazuli.volume.keeper;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the tasks of one keeper. Each backs off by itself after a failure, so that it holds up no other. */
final class Retries {

    private static final Logger LOG = LoggerFactory.getLogger(Retries.class);
    private static final Backoff BACKOFF = Backoff.exponential(500, 30_000);
    private static final int MAX_PROBLEM_CHARS = 200;

    interface Task {
        void run() throws IOException, InterruptedException;
    }

    private record Failure(int count, long retryNanos, String problem) {}

    private final InstanceKey instance;
    private final Clock clock;
    private final Map<String, Failure> failures = new TreeMap<>();

    Retries(InstanceKey instance, Clock clock) {
        this.instance = instance;
        this.clock = clock;
    }

    /** Returns whether it has run and succeeded. @param name such as "a snapshot" */
    boolean attempt(String name, Task task) throws InterruptedException {
        Failure last = failures.get(name);
        if (last != null && clock.nanos() - last.retryNanos() < 0) {
            return false;
        }
        try {
            task.run();
            failures.remove(name);
            return true;
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(name + " was interrupted");
            }
            int count = failuresOf(name) + 1;
            String problem = name + " has failed: " + describe(e);
            if (Integer.bitCount(count) == 1) {
                LOG.warn("The volumes of {}: {} has failed: {} (attempt {})", instance, name, e.toString(), count,
                        count == 2 ? e : null);
            }
            failures.put(name, new Failure(count, clock.nanos() + BACKOFF.delay(count).toNanos(), problem));
            return false;
        }
    }

    int failuresOf(String name) {
        return failures.containsKey(name) ? failures.get(name).count() : 0;
    }

    /** Somebody waits, so the next attempts need not. */
    void hurry() {
        failures.replaceAll((name, failure) -> new Failure(failure.count(), clock.nanos(), failure.problem()));
    }

    boolean isEmpty() {
        return failures.isEmpty();
    }

    /** One failure is usual while a leader changes, so it names only a task that has failed again. */
    String problem() {
        return failures.values().stream().filter(failure -> failure.count() > 1).map(Failure::problem).findFirst().orElse("");
    }

    /** One short line, without paths or names of files, because readers of the project see it. */
    static String describe(Exception failure) {
        Throwable cause = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(FileSystemException.class::isInstance).findFirst().orElseGet(() -> Failures.cause(failure));
        String message = cause instanceof FileSystemException file ? file.getReason() : cause.getMessage();
        String line = Objects.toString(message, cause.getClass().getSimpleName()).replaceAll("\\p{Cc}+", " ");
        return line.substring(0, Math.min(line.length(), MAX_PROBLEM_CHARS));
    }
}
