package io.lazuli.net.listen;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why connections to one port were refused. Strangers do not decide how much is logged. Any thread. */
public final class RefusalLog {

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String port;
    private long nextNanos = System.nanoTime();
    private long suppressed;

    /** @param port its name, such as {@code blob} */
    public RefusalLog(String port) {
        this.port = port;
    }

    public synchronized void refused(Object client, String reason) {
        long nowNanos = System.nanoTime();
        if (nowNanos - nextNanos < 0) {
            suppressed++;
            return;
        }
        nextNanos = nowNanos + PAUSE_NANOS;
        LOG.info("the {} port has closed the connection of {}: {}{}", port, client, reason,
                suppressed == 0 ? "" : "; " + suppressed + " more since the last such line");
        suppressed = 0;
    }
}
