package io.lazuli.certs.acme;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.Blocking;
import io.lazuli.net.certificate.Identity;
import io.lazuli.service.documents.Documents;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The cloud's ACME state, and a document with the certificate and key of each host. All methods block. */
record AcmeDocuments(Documents documents) {

    static final String PREFIX = "tls/acme/";

    private static final String STATE = PREFIX + "state";
    private static final String CERTIFICATES = PREFIX + "certificate/";
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    Optional<AcmeState> state() {
        return Blocking.await(documents.read(STATE)).map(AcmeDocuments::parse);
    }

    /** Does nothing if another node was quicker. */
    void create(AcmeState first) {
        Blocking.await(documents.update(STATE, stored -> stored.orElse(JSON.valueToTree(first).toString())));
    }

    AcmeState change(UnaryOperator<AcmeState> change) {
        return parse(Blocking.await(
                documents.update(STATE, stored -> JSON.valueToTree(change.apply(parse(stored.orElseThrow()))).toString())));
    }

    Identity certificate(String host) throws IOException {
        return Identity.parse(Blocking.await(documents.read(CERTIFICATES + host)).orElse(""));
    }

    /** @param pem empty to forget it */
    void putCertificate(String host, String pem) {
        Blocking.await(documents.update(CERTIFICATES + host, former -> pem));
    }

    private static AcmeState parse(String json) {
        try {
            return JSON.readValue(json, AcmeState.class);
        } catch (JsonProcessingException e) {
            // Without the cause, which quotes the account's key.
            throw new IllegalStateException("the stored state of ACME cannot be read: " + e.getClass().getSimpleName());
        }
    }
}
