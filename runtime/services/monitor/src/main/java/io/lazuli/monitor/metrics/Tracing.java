package io.lazuli.monitor.metrics;

import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes a span for each request. While it is off, no class of OpenTelemetry is loaded. */
interface Tracing extends AutoCloseable {

    Tracing OFF = (headers, elapsedNanos) -> Span.NONE;

    /**
     * Continues the trace that the request names, or begins one.
     *
     * @param headers gives the values of a header of the request
     * @param elapsedNanos since the request began
     */
    Span begin(Function<String, List<String>> headers, long elapsedNanos);

    @Override
    default void close() {}

    /** The defaults are those of a request that is not traced. */
    interface Span {

        Span NONE = new Span() {};

        /** Makes this span the parent of whoever gets the headers. */
        default void passOn(HttpHeaders headers) {}

        default void end(boolean failed, Supplier<RequestDetails> details) {}

        default String traceId() {
            return "";
        }
    }
}
