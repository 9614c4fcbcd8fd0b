package io.lazuli.storage.protocol.http;

/** Is told of each storage request once, when its answer has been sent or its client has gone. */
@FunctionalInterface
public interface RequestListener {

    /** Called on the event loops of the front ends, on several at once. It must not block. What it throws is logged. */
    void finished(FinishedRequest request);

    /**
     * Called after authentication, before the request runs and its body is read. It must not block.
     *
     * @throws io.lazuli.storage.model.StorageException to refuse the request
     */
    default void admit(ServiceRequest request) {}
}
