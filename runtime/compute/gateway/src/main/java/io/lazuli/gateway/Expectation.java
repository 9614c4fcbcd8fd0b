package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.spec.web.WebInstance;

/** Decides when a client that has sent {@code Expect: 100-continue} is asked for its body. That happens once at most. */
final class Expectation {

    private static final String EXPECT = "Expect";

    private final RequestHead request;
    private final GatewaySettings.Times times;
    private boolean open;
    private boolean instanceOwesContinue;
    private long dueNanos;

    Expectation(RequestHead request, GatewaySettings.Times times) {
        this.request = request;
        this.times = times;
        open = request.expectsContinue();
    }

    /**
     * Prepares the head for an instance. The JDK's server says 100 before it calls a handler, so it is not asked. The handler
     * gets a moment to refuse instead. A command to an entity is small and is always read, so it does not wait.
     */
    void sendingTo(WebInstance instance, boolean entities, boolean bodyBegun, long nowNanos) {
        if (request.expectsContinue()) {
            instanceOwesContinue = open && !bodyBegun && !instance.handler();
            if (instanceOwesContinue) {
                request.headers().set(EXPECT, "100-continue");
            } else {
                request.headers().remove(EXPECT);
            }
            dueNanos = nowNanos
                    + (entities || bodyBegun ? 0 : instance.handler() ? times.handlerContinueNanos() : times.continueNanos());
        }
    }

    void instanceContinued() {
        instanceOwesContinue = false;
    }

    /** An instance that has not asked for the body may take it for the next request. */
    boolean instanceOwesContinue() {
        return instanceOwesContinue;
    }

    boolean isOpen() {
        return open;
    }

    boolean isDue(long nowNanos) {
        return open && nowNanos - dueNanos >= 0;
    }

    /** Returns whether the client was still waiting. */
    boolean close() {
        boolean wasOpen = open;
        open = false;
        return wasOpen;
    }
}
