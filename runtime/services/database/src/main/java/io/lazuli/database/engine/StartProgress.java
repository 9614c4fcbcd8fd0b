package io.lazuli.database.engine;

import io.lazuli.database.model.Server.DamagedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** What a server's log tells until the server takes connections. Users cannot write to the log before that. Any thread. */
final class StartProgress {

    private static final Pattern COMPLAINT = Pattern.compile("FATAL: |PANIC: |terminated by signal");
    private static final Pattern OF_A_CLIENT = Pattern.compile("the database system is |terminating |authentication|pg_hba");
    private static final Pattern OF_THE_MACHINE = Pattern.compile("No space left|quota exceeded|memory|semaphore|could not fork"
            + "|Too many open files|file descriptors|Permission denied|not permitted|Read-only file|ownership|socket|lock file"
            + "|configuration file|could not load|parameter|locale|incompatible with server|temporarily unavailable"
            + "|signal (?!6:|11:)");

    private final AtomicInteger waitsForWal = new AtomicInteger();
    private volatile boolean listening;
    private volatile boolean consistent;
    private volatile boolean streaming;
    private volatile boolean open;

    void accept(String line) {
        if (open) {
            return;
        }
        if (line.contains("] LOG:  listening on ")) {
            listening = true;
        } else if (line.contains("] LOG:  consistent recovery state reached")) {
            consistent = true;
        } else if (line.contains("] LOG:  started streaming WAL")) {
            streaming = true;
        } else if (line.contains("] LOG:  waiting for WAL to become available")) {
            streaming = false;
            waitsForWal.incrementAndGet();
        } else if (line.contains("] LOG:  database system is ready to accept")) {
            open = true;
        }
    }

    boolean isListening() {
        return listening;
    }

    boolean isConsistent() {
        return consistent || open;
    }

    boolean isStreaming() {
        return streaming;
    }

    /** Whether it takes connections. */
    boolean isOpen() {
        return open;
    }

    /** How often the replay has found no more WAL. */
    int waitsForWal() {
        return waitsForWal.get();
    }

    /** Why a server has ended before the end of its WAL. The data are blamed only if no complaint points elsewhere. */
    static IOException failure(int exitCode, List<String> output) {
        List<String> complaints =
                output.stream().filter(COMPLAINT.asPredicate().and(OF_A_CLIENT.asPredicate().negate())).toList();
        String message = "PostgreSQL has ended with status " + exitCode + " during its start: "
                + Programs.quote(complaints.isEmpty() ? output : complaints);
        boolean damaged = exitCode == 1 && !complaints.isEmpty() && complaints.stream().noneMatch(OF_THE_MACHINE.asPredicate());
        return damaged ? new DamagedException(message) : new IOException(message);
    }
}
