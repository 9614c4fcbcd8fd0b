package io.lazuli.storage.protocol.http;

import io.lazuli.storage.protocol.http.FinishedRequest.Credentials;
import io.vertx.core.http.HttpServerRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects what listeners are told of one request. Event loop only. */
final class RequestFacts {

    private static final Logger log = LoggerFactory.getLogger(RequestFacts.class);

    private final EdgeLoop loop;
    private long sinceNanos;
    private long receiveNanos;
    private long pollNanos;
    private long queuedNanos;
    private long serviceNanos;
    private long sendNanos;
    private int status = FinishedRequest.NO_ANSWER;
    private boolean delivered;

    RequestFacts(EdgeLoop loop) {
        this.loop = loop;
        this.sinceNanos = loop.clock().nanos();
    }

    /** The time since the last call was spent in this state. */
    void left(Exchange.State state) {
        long spentNanos = loop.clock().nanos() - sinceNanos;
        sinceNanos += spentNanos;
        switch (state) {
            case AUTHORIZING, READING -> receiveNanos += spentNanos;
            case PATIENT -> pollNanos += spentNanos;
            case WAITING -> queuedNanos += spentNanos;
            case RUNNING -> serviceNanos += spentNanos;
            case ANSWERED -> sendNanos += spentNanos;
        }
    }

    void answered(int answerStatus) {
        status = answerStatus;
    }

    void sent(boolean whole) {
        delivered = whole;
    }

    /** Tells the listeners. The head is null if it was not read. */
    void report(String requestId, ServiceRequest head, HttpServerRequest http, long bodyBytes) {
        left(Exchange.State.ANSWERED);
        FinishedRequest finished = new FinishedRequest(
                requestId, loop.protocol().service(), head == null ? FinishedRequest.UNKNOWN_OPERATION : head.operation(),
                head != null && head.isWrite(), head == null ? Credentials.UNVERIFIED : head.credentials(), status, delivered,
                bodyBytes, http.response().bytesWritten(),
                new FinishedRequest.Times(receiveNanos, pollNanos, queuedNanos, serviceNanos, sendNanos), head, http);
        for (RequestListener listener : loop.listeners()) {
            try {
                listener.finished(finished);
            } catch (RuntimeException failure) {
                log.error("a listener failed on request {}", requestId, failure);
            }
        }
    }
}
