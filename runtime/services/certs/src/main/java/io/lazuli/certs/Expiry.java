package io.lazuli.certs;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.tls.CloudTls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** When people must hear of the end of a certificate. Pure. */
final class Expiry {

    private static final Duration NOTICE = Duration.ofDays(30);
    /** A short-lived certificate is renewed when a third is left, so only less than that is news. */
    private static final int NOTICE_PART_OF_LIFE = 4;
    /** ACME may have given hundreds that end together. */
    private static final int MAX_WARNINGS_PER_SOURCE = 3;

    private Expiry() {}

    /** From then on the end is near. */
    static Instant noticeFrom(CloudTls.InUse used) {
        Instant end = used.certificate().getNotAfter().toInstant();
        Duration part = Duration.between(used.certificate().getNotBefore().toInstant(), end).dividedBy(NOTICE_PART_OF_LIFE);
        return end.minus(used.use() == CloudTls.Use.CLIENTS && part.compareTo(NOTICE) < 0 ? part : NOTICE);
    }

    /** Why the node is not ready, if this certificate is the reason. */
    static Optional<String> obstacle(CloudTls.InUse used, Instant now) {
        Instant end = used.certificate().getNotAfter().toInstant();
        return used.use() == CloudTls.Use.NODE && now.isAfter(end)
                ? Optional.of("the certificate of this node has expired at " + end) : Optional.empty();
    }

    /** Of each source, for those that end first. */
    static List<String> warnings(List<CloudTls.InUse> inUse, Instant now) {
        List<String> texts = new ArrayList<>();
        inUse.stream().sorted(Comparator.comparing(used -> used.certificate().getNotAfter().toInstant()))
                .collect(Collectors.groupingBy(CloudTls.InUse::source)).forEach((source, certificates) -> {
                    List<String> all = certificates.stream().flatMap(used -> warning(used, now).stream()).toList();
                    all.stream().limit(MAX_WARNINGS_PER_SOURCE).forEach(texts::add);
                    if (all.size() > MAX_WARNINGS_PER_SOURCE) {
                        texts.add(all.size() + " certificates from " + source
                                + " end soon or have ended; 'lazuli certs list' shows them");
                    }
                });
        return texts;
    }

    private static Optional<String> warning(CloudTls.InUse used, Instant now) {
        if (now.isBefore(noticeFrom(used))) {
            return Optional.empty();
        }
        Instant end = used.certificate().getNotAfter().toInstant();
        String ends = (now.isAfter(end) ? " has ended at " : " ends at ") + end;
        return Optional.of(switch (used.use()) {
            case NODE -> "the node's certificate in " + used.source() + ends
                    + ", and new connections fail from then on; 'lazuli certs renew' makes a new one";
            case AUTHORITY -> "the CA " + used.certificate().getSubjectX500Principal() + " in " + used.source() + ends
                    + "; replace it, for a CA of Lazuli with 'lazuli certs renew --new-ca'";
            case CLIENTS -> "the certificate for " + String.join(", ", Certificates.names(used.certificate())) + " from "
                    + used.source() + ends + ", and clients refuse it from then on; renew it";
        });
    }
}
