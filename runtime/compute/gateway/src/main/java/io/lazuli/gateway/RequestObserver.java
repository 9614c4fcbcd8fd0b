package io.lazuli.gateway;

import io.netty.handler.codec.http.HttpHeaders;

/** Watches the requests that are routed to a role. Called on several event loops at once; it must not block or throw. */
@FunctionalInterface
public interface RequestObserver {

    RequestObserver NONE = (deployment, headers) -> (request, times) -> {};

    /** The instance gets the headers as they are after this call. */
    Observation begin(String deployment, HttpHeaders headers);

    /** Of one request. It is ended exactly once. */
    @FunctionalInterface
    interface Observation {
        void end(LoggedRequest request, Times times);
    }

    /**
     * Where the time went.
     *
     * @param dispatchNanos until the request was last sent: waiting for an instance, connecting, attempts that failed
     * @param instanceNanos from then until the answer began, with the upload of the body
     * @param sendNanos for the rest of the answer; 0 for WebSockets and event streams, which are meant to last
     * @param attempts how often it was sent
     */
    record Times(long dispatchNanos, long instanceNanos, long sendNanos, int attempts) {

        public long totalNanos() {
            return dispatchNanos + instanceNanos + sendNanos;
        }
    }
}
