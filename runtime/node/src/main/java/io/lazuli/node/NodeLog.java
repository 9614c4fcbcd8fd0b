package io.lazuli.node;

import ch.qos.logback.classic.LoggerContext;
import io.lazuli.kernel.NodeWarnings;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The node's log file, which a thread of its own writes: nobody who logs waits for a sick disk. */
final class NodeLog {

    private NodeLog() {}

    /** Logs what has killed a thread, and prints it as the JVM does. A virtual thread has one task, and gets no warning. */
    static Thread.UncaughtExceptionHandler threadDeaths(Supplier<Optional<NodeWarnings>> warnings) {
        return (thread, failure) -> {
            // The log may have ended, or the process may end before it is written.
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(System.err);
            LoggerFactory.getLogger(NodeLog.class).error("the thread {} has died", thread.getName(), failure);
            warnings.get().filter(any -> !thread.isVirtual()).ifPresent(shown -> shown.raise("thread", "the thread "
                    + thread.getName() + " has died, and the node's log has the cause; restart the node if its work is missing"));
        };
    }

    /**
     * Writes what waits, for at most a second, as nothing does when the process ends. What is logged afterwards is
     * lost.
     */
    static void finish() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.stop();
        }
    }
}
