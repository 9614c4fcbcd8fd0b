package io.lazuli.service.documents;

import io.lazuli.kernel.ServiceRefusal;

/** A document was not changed. */
public final class DocumentException extends RuntimeException implements ServiceRefusal {

    /** Why. */
    public enum Reason { TOO_LONG, NODES_TOO_OLD, CONTENDED }

    private final Reason reason;

    DocumentException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public boolean isTemporary() {
        return reason == Reason.CONTENDED;
    }
}
