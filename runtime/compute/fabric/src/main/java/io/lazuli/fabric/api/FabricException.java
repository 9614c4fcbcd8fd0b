package io.lazuli.fabric.api;

import io.lazuli.kernel.ServiceRefusal;

/** A request that the fabric refused; the message is one line for the person who asked. */
public final class FabricException extends RuntimeException implements ServiceRefusal {

    private final FabricErrorCode code;

    public FabricException(FabricErrorCode code, String message) {
        super(message);
        this.code = code;
    }

    public FabricException(FabricErrorCode code, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    public FabricErrorCode code() {
        return code;
    }

    @Override
    public boolean isTemporary() {
        return code() == FabricErrorCode.UNAVAILABLE;
    }
}
