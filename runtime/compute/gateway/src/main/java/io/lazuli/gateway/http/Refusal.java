package io.lazuli.gateway.http;

import io.netty.handler.codec.http.HttpResponseStatus;

/** A request is not passed on, and an HTTP/1 connection cannot be used further. */
public final class Refusal extends Exception {

    private final transient Page page;

    public Refusal(HttpResponseStatus status, String explanation) {
        super(explanation, null, false, false);
        page = Page.error(status, explanation);
    }

    public static Refusal badRequest(String explanation) {
        return new Refusal(HttpResponseStatus.BAD_REQUEST, explanation);
    }

    public Page page() {
        return page;
    }
}
