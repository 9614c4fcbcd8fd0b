package io.lazuli.certs;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.certs.CertificateApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.net.certificate.RevokedSerials;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.service.documents.Documents;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The cloud's list of revoked certificates. It only grows. Each node follows it, and keeps a copy. */
public final class Revocations {

    static final String DOCUMENT = "tls/revoked";
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Documents documents;
    private final Optional<NodeTls> tls;
    private final Path data;
    private Set<String> kept;

    public Revocations(Documents documents, Optional<NodeTls> tls, Path data) {
        this.documents = documents;
        this.tls = tls;
        this.data = data;
    }

    public void addTo(Routes routes) {
        routes.serve(CertificateApi.REVOKED, request -> documents.read(DOCUMENT).thenApply(text -> listed(text.orElse(""))));
        routes.serve(CertificateApi.REVOKE, request -> revoke(request.revoked().serials()));
    }

    /** Blocks. One thread at a time. */
    void follow() {
        NodeTls own = tls.orElseThrow();
        Set<String> stored = RevokedSerials.parse(Blocking.await(documents.read(DOCUMENT)).orElse(""));
        own.revoke(stored);
        if (kept == null) {
            kept = KeptRevocations.read(data);
        }
        if (!kept.containsAll(stored)) {
            UncheckedIo.run(() -> KeptRevocations.write(data, own.revoked()));
            kept = stored;
        }
    }

    CompletionStage<CertificateApi.Serials> revoke(List<String> given) {
        List<String> serials;
        try {
            serials = given.stream().map(RevokedSerials::normalized).toList();
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
        if (serials.isEmpty()) {
            throw ApiException.invalid("'serials' must list at least one serial number");
        }
        return documents.update(DOCUMENT, text -> {
            Set<String> all = RevokedSerials.parse(text.orElse(""));
            all.addAll(serials);
            if (all.size() > RevokedSerials.MAX_SERIALS) {
                throw ApiException.invalid("a cloud revokes at most " + RevokedSerials.MAX_SERIALS + " certificates");
            }
            return RevokedSerials.text(all);
        }).thenApply(Revocations::listed);
    }

    private static CertificateApi.Serials listed(String text) {
        return new CertificateApi.Serials(List.copyOf(RevokedSerials.parse(text)));
    }
}
