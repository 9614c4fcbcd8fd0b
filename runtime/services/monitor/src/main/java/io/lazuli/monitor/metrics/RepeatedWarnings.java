package io.lazuli.monitor.metrics;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Lets each warning and error into the log once a minute: a node that waits for others would say the same several times
 * a second. What libraries count, such as attempts and milliseconds, makes no new warning. Named in {@code
 * logback.xml}.
 */
public final class RepeatedWarnings extends Filter<ILoggingEvent> {

    static final long AGAIN_MILLIS = 60_000;
    /** Beyond so many different ones all are forgotten, and may be said again. */
    static final int MAX_REMEMBERED = 500;
    private static final String OWN = "io.lazuli.";
    /** Not the parts of addresses and names. */
    private static final Pattern COUNT = Pattern.compile("(?<![\\w:.-])\\d+(?![\\w:.-])");

    private final Map<String, Long> saidAtMillis = new ConcurrentHashMap<>();

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        String text = event.getFormattedMessage();
        boolean own = event.getLoggerName().startsWith(OWN);
        String warning = own ? text : COUNT.matcher(String.valueOf(text)).replaceAll("#");
        return isNew(event.getLoggerName() + ' ' + warning, event.getTimeStamp()) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }

    private boolean isNew(String warning, long nowMillis) {
        if (saidAtMillis.size() >= MAX_REMEMBERED) {
            saidAtMillis.clear();
        }
        return saidAtMillis.merge(warning, nowMillis,
                (before, now) -> now - before >= AGAIN_MILLIS || now < before ? now : before) == nowMillis;
    }
}
