package io.lazuli.monitor.metrics;

import io.lazuli.kernel.NodeId;
import io.netty.handler.codec.http.HttpHeaders;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/** Sends spans to a collector by OTLP over HTTP. No request waits for the collector: spans that find no room are dropped. */
final class OtlpTracing implements Tracing {

    private static final int MAX_QUEUED_SPANS = 4_096;
    private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration EXPORT_TIMEOUT = Duration.ofSeconds(10);
    private static final long CLOSE_TIMEOUT_SECONDS = 2;
    private static final TextMapPropagator W3C = W3CTraceContextPropagator.getInstance();
    private static final HeaderGetter GETTER = new HeaderGetter();
    private static final Map<String, String> STANDARD_ATTRIBUTES = Map.of(RequestDetails.METHOD, "http.request.method",
            RequestDetails.PATH, "url.path", RequestDetails.STATUS, "http.response.status_code");

    /** Held here, because the JDK forgets a logger and its handlers when nobody refers to it. */
    private static final java.util.logging.Logger LIBRARY_LOG = java.util.logging.Logger.getLogger("io.opentelemetry");

    static {
        LIBRARY_LOG.setUseParentHandlers(false);
        LIBRARY_LOG.addHandler(new ToNodeLog());
    }

    private final SdkTracerProvider provider;
    private final Tracer tracer;

    private OtlpTracing(SdkTracerProvider provider) {
        this.provider = provider;
        this.tracer = provider.get("io.lazuli");
    }

    static Tracing start(MonitoringSettings.Otlp settings, String cloudName, NodeId node) {
        OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(settings.url()).setHeaders(settings::headers).setTimeout(EXPORT_TIMEOUT).build();
        return new OtlpTracing(SdkTracerProvider.builder()
                .addResource(Resource.builder().put("service.name", "lazuli").put("service.namespace", cloudName)
                        .put("service.instance.id", node.value()).build())
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(settings.sampleRatio())))
                .addSpanProcessor(BatchSpanProcessor.builder(exporter)
                        .setMaxQueueSize(MAX_QUEUED_SPANS).setScheduleDelay(EXPORT_INTERVAL).build())
                .build());
    }

    @Override
    public Span begin(Function<String, List<String>> headers, long elapsedNanos) {
        return new OpenSpan(tracer.spanBuilder("request").setSpanKind(SpanKind.SERVER)
                .setParent(W3C.extract(Context.root(), headers, GETTER))
                .setStartTimestamp(Instant.now().minusNanos(elapsedNanos)).startSpan());
    }

    @Override
    public void close() {
        provider.shutdown().join(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private record OpenSpan(io.opentelemetry.api.trace.Span span) implements Span {

        @Override
        public void passOn(HttpHeaders headers) {
            W3C.fields().forEach(headers::remove);
            W3C.inject(Context.root().with(span), headers, HttpHeaders::set);
        }

        @Override
        public void end(boolean failed, Supplier<RequestDetails> details) {
            if (span.isRecording()) {
                RequestDetails request = details.get();
                request.fields().forEach(this::set);
                span.updateName(request.name()).setStatus(failed ? StatusCode.ERROR : StatusCode.UNSET).end();
            }
        }

        private void set(String field, Object value) {
            String key = STANDARD_ATTRIBUTES.getOrDefault(field, "lazuli." + field);
            switch (value) {
                case Long count -> span.setAttribute(key, count);
                case Double millis -> span.setAttribute(key, millis);
                default -> span.setAttribute(key, value.toString());
            }
        }

        @Override
        public String traceId() {
            return span.getSpanContext().getTraceId();
        }
    }

    private static final class HeaderGetter implements TextMapGetter<Function<String, List<String>>> {

        @Override
        public String get(Function<String, List<String>> headers, String name) {
            List<String> values = headers.apply(name);
            return values.isEmpty() ? null : String.join(",", values);
        }
    }

    /** The library would write to standard error, whose file has no limit. */
    private static final class ToNodeLog extends Handler {

        @Override
        public void publish(LogRecord line) {
            LoggerFactory.getLogger(line.getLoggerName()).warn(new SimpleFormatter().formatMessage(line), line.getThrown());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
