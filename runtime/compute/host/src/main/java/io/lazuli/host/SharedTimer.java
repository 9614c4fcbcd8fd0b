package io.lazuli.host;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Makes timers that all runs of a JVM share. */
public final class SharedTimer {

    private SharedTimer() {}

    /** Its daemon thread starts with the first task, and keeps neither the log nor the class loader of the run that gives it. */
    public static ScheduledExecutorService named(String threadName) {
        return Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = Thread.ofPlatform().daemon().name(threadName).inheritInheritableThreadLocals(false).unstarted(task);
            thread.setContextClassLoader(SharedTimer.class.getClassLoader());
            return thread;
        });
    }
}
