package io.lazuli.database.archive;

import io.lazuli.database.engine.Engines;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.kernel.Failures;
import io.lazuli.service.ServiceContext;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dependencies of the archivers and restores of one storage node.
 *
 * @param threads platform threads, because they compress and wait for pipes. The node's end interrupts them
 */
record ArchiveContext(
        ServiceContext node, ArchiveSettings settings, ArchiveStore store, LocalLogs logs, ExecutorService threads) {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveContext.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** 16 hexadecimal digits. */
    static String newId() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    /** Describes a failure for users. */
    static String words(Exception failure) {
        Throwable cause = Failures.cause(failure);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage().strip();
    }

    String name() {
        return node.place().id().value();
    }

    long nowMillis() {
        return node.clock().epochMillis();
    }

    Engines engines() {
        return node.require(Engines.class);
    }

    /** Returns {@link LocalLogs#spareBytes}, or 0 if that fails. */
    long spareBytes() {
        try {
            return logs.spareBytes();
        } catch (IOException e) {
            LOG.debug("the free room for archives cannot be told", e);
            return 0;
        }
    }
}
