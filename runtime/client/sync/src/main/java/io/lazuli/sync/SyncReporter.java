package io.lazuli.sync;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/** Reports events to a listener, and suppresses repetitions of a problem. */
final class SyncReporter {

    private static final int MAX_REMEMBERED = 4 * SyncStatus.MAX_PROBLEMS;

    private final Consumer<SyncEvent> events;
    private final SequencedSet<SyncStatus.Problem> told = new LinkedHashSet<>();

    SyncReporter(Consumer<SyncEvent> events) {
        this.events = events;
    }

    void tell(SyncEvent event) {
        events.accept(event);
    }

    void notice(String text) {
        tell(SyncEvent.of(SyncEvent.Kind.NOTICE, "", text));
    }

    void problem(SyncStatus.Problem problem) {
        if (told.add(problem)) {
            tell(SyncEvent.of(SyncEvent.Kind.PROBLEM, problem.path(), problem.reason()));
        }
        if (told.size() > MAX_REMEMBERED) {
            told.removeFirst();
        }
    }
}
