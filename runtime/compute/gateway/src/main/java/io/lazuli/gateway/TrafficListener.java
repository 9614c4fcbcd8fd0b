package io.lazuli.gateway;

/** Is told of requests that an instance answers: while their bodies move, and at their end. */
@FunctionalInterface
public interface TrafficListener {

    /** Each number is what has been added since the last call. Called on several event loops; it must not block. */
    void passed(String deployment, int requests, long bytesIn, long bytesOut);
}
