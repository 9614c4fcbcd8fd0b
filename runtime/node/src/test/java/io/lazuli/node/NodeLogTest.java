package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.lazuli.kernel.NodeWarnings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NodeLogTest {

    private final NodeWarnings warnings = new NodeWarnings();

    @Test
    void aThreadThatDiesIsLoggedAndShownUnlessItHadOnlyOneTask() throws InterruptedException {
        Logger logger = (Logger) LoggerFactory.getLogger(NodeLog.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            kill(Thread.ofVirtual().name("task"));
            assertEquals(List.of(), warnings.current());
            kill(Thread.ofPlatform().name("pump"));
        } finally {
            logger.detachAppender(log);
        }

        assertEquals(List.of("the thread task has died: a bug", "the thread pump has died: a bug"), log.list.stream()
                .map(event -> event.getFormattedMessage() + ": " + event.getThrowableProxy().getMessage()).toList());
        assertTrue(warnings.current().getFirst().startsWith("the thread pump has died"));
    }

    private void kill(Thread.Builder thread) throws InterruptedException {
        thread.uncaughtExceptionHandler(NodeLog.threadDeaths(() -> Optional.of(warnings))).start(() -> {
            throw new IllegalStateException("a bug");
        }).join();
    }
}
