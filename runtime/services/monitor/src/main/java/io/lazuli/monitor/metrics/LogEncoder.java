package io.lazuli.monitor.metrics;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/** Writes the node's log by a pattern, or as one JSON object a line. Named in {@code logback.xml}. */
public final class LogEncoder extends PatternLayoutEncoder {

    private boolean json;

    /** Takes {@code text} or {@code json}. */
    public void setFormat(String format) {
        json = format.equals("json");
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        if (!json) {
            return super.encode(event);
        }
        JsonObject line = new JsonObject().put("time", event.getInstant().toString()).put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName()).put("thread", event.getThreadName())
                .put("message", event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs().forEach(pair ->
                    line.put(pair.key, pair.value instanceof Number ? pair.value : String.valueOf(pair.value)));
        }
        if (event.getThrowableProxy() != null) {
            line.put("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return (line.encode() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
