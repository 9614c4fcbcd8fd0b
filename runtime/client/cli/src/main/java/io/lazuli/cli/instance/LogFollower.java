package io.lazuli.cli.instance;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Prints new log lines in the background until its thread is interrupted. The deployment need not exist yet. */
public final class LogFollower {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final InstanceLogPrinter logs;
    private final Console console;
    private boolean cloudAnswers = true;

    public LogFollower(InstanceLogPrinter logs, Console console) {
        this.logs = logs;
        this.console = console;
    }

    public Thread start() {
        forEachInstance(logs::skipWritten);
        return Thread.ofPlatform().daemon().name("logs").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(POLL_NANOS);
                forEachInstance(instance -> logs.printNew(instance, console.dim(instance + " | ")));
            }
        });
    }

    private void forEachInstance(Consumer<String> action) {
        attempt(() -> logs.instances().forEach(instance -> attempt(() -> action.accept(instance))));
    }

    private void attempt(Runnable request) {
        try {
            request.run();
            cloudAnswers = true;
        } catch (AdminException notThereYet) {
            cloudAnswers = true;
        } catch (CliException e) {
            if (cloudAnswers) {
                console.note("lazuli: " + e.getMessage());
            }
            cloudAnswers = false;
        }
    }
}
