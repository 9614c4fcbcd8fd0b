package io.lazuli.gateway.feed;

import io.lazuli.gateway.PublicPorts;
import io.lazuli.kernel.NodeWarnings;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps the public ports of an edge node as the catalog has them, and warns of those that it cannot serve. */
public record PublicPortBinder(PublicPorts ports, Supplier<PublicPorts.Surroundings> surroundings, NodeWarnings warnings) {

    private static final String WARNING = "public-ports";
    private static final int MAX_NAMED_PROBLEMS = 5;

    /** Returns what asks for a run, and does not block. At most one run waits. */
    public Runnable on(Executor blocking) {
        AtomicBoolean waiting = new AtomicBoolean();
        return () -> {
            if (!ports.isInUse()) {
                warnings.clear(WARNING);
            } else if (waiting.compareAndSet(false, true)) {
                blocking.execute(() -> reconcile(waiting));
            }
        };
    }

    private synchronized void reconcile(AtomicBoolean waiting) {
        waiting.set(false);
        List<String> problems = ports.reconcile(surroundings.get());
        if (problems.isEmpty()) {
            warnings.clear(WARNING);
        } else {
            warnings.raise(WARNING,
                    problems.stream().limit(MAX_NAMED_PROBLEMS).collect(Collectors.joining("; ", "", "; the node keeps trying")));
        }
    }
}
