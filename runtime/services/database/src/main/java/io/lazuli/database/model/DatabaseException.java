package io.lazuli.database.model;

import io.lazuli.kernel.ServiceRefusal;

/** A request about a database is refused. The message is for people. */
public final class DatabaseException extends RuntimeException implements ServiceRefusal {

    public enum Reason { NOT_FOUND, EXISTS, INVALID, NO_ENGINE, CONFLICT, BUSY, QUOTA_EXCEEDED }

    private final Reason reason;

    public DatabaseException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public boolean isTemporary() {
        return reason == Reason.BUSY;
    }
}
