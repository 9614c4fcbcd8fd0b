package io.lazuli.cli.database;

import java.util.concurrent.atomic.AtomicBoolean;

/** Runs an action if a signal ends the program before the hook is removed. */
final class EndHook {

    private final AtomicBoolean removed = new AtomicBoolean();

    EndHook(Runnable action) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!removed.get()) {
                action.run();
            }
        }, "end-sql-client"));
    }

    void remove() {
        removed.set(true);
    }
}
