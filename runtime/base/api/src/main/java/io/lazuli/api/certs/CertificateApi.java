package io.lazuli.api.certs;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.Permission;
import java.util.List;
import java.util.Map;

/** The certificates of a running cloud. */
public final class CertificateApi {

    public static final Endpoint<Empty, Serials> REVOKED = Endpoint.get(
            "/certificates/revoked", Permission.READ, Empty.class, Serials.class, "Lists the certificates that nodes refuse");
    public static final Endpoint<Revoke, Serials> REVOKE = Endpoint.post(
            "/certificates/revoked", Permission.OWN, Revoke.class, Serials.class,
            "Makes all nodes refuse these certificates for good, and end their connections");

    /** Of the diagnosis. A node answers with {@link NodeTlsReport}. */
    public static final String TLS_TOPIC = "tls";
    /** Of the diagnosis. A compute node with TLS between nodes answers with {@link Exposed}. */
    public static final String EXPOSED_TOPIC = "exposed";

    private CertificateApi() {}

    /** @param serials numbers in hexadecimal */
    public record Serials(List<String> serials) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Serials read(JsonNode body) {
            JsonNode serials = body.path("serials");
            if (!serials.isArray() || !serials.valueStream().allMatch(JsonNode::isTextual)) {
                throw ApiException.invalid("'serials' must be a list of strings");
            }
            return new Serials(serials.valueStream().map(JsonNode::asText).toList());
        }
    }

    public record Revoke(@InBody Serials revoked) {}

    /** @param modes off, optional or required, by the keys below {@code lazuli.tls} */
    public record NodeTlsReport(Map<String, String> modes, List<Certificate> certificates, List<String> revoked) {

        /** Whether the node speaks TLS with the others. */
        public boolean betweenNodes() {
            return "required".equals(modes.get("nodes"));
        }
    }

    /**
     * @param use node, authority or clients
     * @param source a file, or ACME
     */
    public record Certificate(
            String use, String source, String serial, List<String> names, long notBeforeMillis, long notAfterMillis) {}

    /** The instances that listen beyond loopback. */
    public record Exposed(List<ExposedInstance> instances) {}

    public record ExposedInstance(String instance, int port) {}
}
