package io.lazuli.gateway;

/** What the client speaks, and what the instance speaks. */
enum Protocols {

    HTTP1_TO_HTTP1, HTTP2_TO_HTTP1, HTTP1_TO_HTTP2, HTTP2_TO_HTTP2;

    boolean http1Client() {
        return this == HTTP1_TO_HTTP1 || this == HTTP1_TO_HTTP2;
    }

    boolean http1Instance() {
        return this == HTTP1_TO_HTTP1 || this == HTTP2_TO_HTTP1;
    }
}
