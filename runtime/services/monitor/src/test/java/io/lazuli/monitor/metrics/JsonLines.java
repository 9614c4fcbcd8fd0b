package io.lazuli.monitor.metrics;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.LoggerFactory;

/** The log of requests as it is written in the format json. */
final class JsonLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    final BlockingQueue<JsonObject> lines = new LinkedBlockingQueue<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(RequestLogger.LOGGER);
    private final LogEncoder encoder = new LogEncoder();

    JsonLines() {
        encoder.setFormat("json");
        start();
        logger.setLevel(Level.INFO);
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(new JsonObject(new String(encoder.encode(event), StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
