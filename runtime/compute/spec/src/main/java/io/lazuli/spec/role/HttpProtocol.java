package io.lazuli.spec.role;

/** What the instances of a web role speak to gateways and health checks. */
public enum HttpProtocol {
    HTTP1,
    /** Without TLS and without an upgrade. */
    HTTP2,
    /** HTTP/2 with gRPC's health check, and with a size limit for each message of a call. */
    GRPC;

    public boolean isHttp2() {
        return this != HTTP1;
    }
}
