package io.lazuli.host.code;

import io.lazuli.host.log.InstanceLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows whose code a thread runs, so that in a role host what it prints to {@code System.out} and {@code System.err} goes
 * to its instance's log. Threads that role code starts inherit it; what other threads print goes to a fallback.
 */
public final class RoleOutput {

    private static final InheritableThreadLocal<Target> TARGET = new InheritableThreadLocal<>();

    /** By context class loader. Any thread may start one of an actor system, so those cannot inherit their target. */
    private static final Map<ClassLoader, Target> SYSTEM_TARGETS = new ConcurrentHashMap<>();

    /** Null unless the process runs a job. */
    private static volatile OutputStream job;

    private record Target(OutputStream lines) {}

    private RoleOutput() {}

    /** From now on this thread runs code of the instance with this log. */
    static void to(InstanceLog log) {
        TARGET.set(new Target(log.lines("OUT")));
    }

    /** This process runs one job and nothing else, so what any thread prints is the job's. It has no input. */
    static void allTo(InstanceLog log) {
        job = log.lines("OUT");
        System.setIn(InputStream.nullInputStream());
        Runtime.getRuntime().addShutdownHook(new Thread(RoleOutput::endLastLine));
    }

    /** Logs what a job has printed without a line end. */
    static void endLastLine() {
        try {
            if (job != null) {
                job.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Until {@link #forget}, all threads with this context class loader run code of the instance with this log. */
    static void threadsOf(ClassLoader loader, InstanceLog log) {
        SYSTEM_TARGETS.put(loader, new Target(log.lines("OUT")));
    }

    static void forget(ClassLoader loader) {
        SYSTEM_TARGETS.remove(loader);
    }

    static void toNobody() {
        TARGET.remove();
    }

    /** Routes this process's standard streams. */
    public static void install(OutputStream fallback) {
        PrintStream routed = new PrintStream(new Routed(fallback), true, StandardCharsets.UTF_8);
        System.setOut(routed);
        System.setErr(routed);
    }

    private static final class Routed extends OutputStream {

        private final OutputStream fallback;

        Routed(OutputStream fallback) {
            this.fallback = fallback;
        }

        @Override
        public void write(int b) throws java.io.IOException {
            current().write(b);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws java.io.IOException {
            current().write(bytes, from, length);
        }

        @Override
        public void flush() throws java.io.IOException {
            current().flush();
        }

        private OutputStream current() {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            Target target = loader == null ? TARGET.get() : SYSTEM_TARGETS.getOrDefault(loader, TARGET.get());
            return target == null ? Objects.requireNonNullElse(job, fallback) : target.lines();
        }
    }
}
