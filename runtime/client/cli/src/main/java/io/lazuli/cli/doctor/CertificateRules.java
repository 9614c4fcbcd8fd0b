package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.certs.CertificateApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/** Whether the certificates of proxies are valid, and for how long. Short-lived ones are warned of later. */
final class CertificateRules {

    private static final long SOON_MILLIS = Duration.ofDays(30).toMillis();
    private static final int SOON_PART_OF_LIFE = 4;
    private static final String REFUSED = "clients refuse to connect over HTTPS";
    private static final String RENEW = "renew it, and let the proxy load the new one";

    private CertificateRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.tls().forEach(tls -> judge(tls, facts, diagnosis));
        if (facts.certificates().isEmpty() && facts.tls().stream().allMatch(tls -> tls.report().certificates().isEmpty())) {
            diagnosis.unchecked("", "name those of your proxy with --certificate", Check.CERTIFICATES);
        }
        for (Facts.Certificate certificate : facts.certificates()) {
            if (certificate.failure().isEmpty()) {
                judge(certificate, facts.nowMillis(), diagnosis);
            } else {
                diagnosis.add(WARNING, Check.CERTIFICATES, "",
                        "no certificate can be read from " + certificate.source() + ": " + certificate.failure(),
                        "nobody is warned before it ends", "name a PEM or DER file, or an https address that answers");
            }
        }
    }

    /** A node warns by itself of certificates that end soon. */
    private static void judge(Facts.Tls tls, Facts facts, Diagnosis diagnosis) {
        tls.report().certificates().stream().min(Comparator.comparingLong(CertificateApi.Certificate::notAfterMillis))
                .ifPresent(first -> diagnosis.checked(Check.CERTIFICATES,
                        tls.node() + ": the first ends " + Instant.ofEpochMilli(first.notAfterMillis())));
        for (CertificateApi.ExposedInstance exposed : tls.exposed()) {
            diagnosis.add(WARNING, Check.PORTS, tls.node(),
                    exposed.instance() + " on " + tls.node() + " listens on all addresses, at port " + exposed.port(),
                    "anybody in the network can call it, past the gateway and with any header",
                    "let the program listen on $HOST, which is 127.0.0.1");
        }
        boolean production = facts.cloud().filter(Facts.Cloud::production).isPresent();
        if (production && tls.equals(facts.tls().getFirst()) && !tls.report().betweenNodes()) {
            diagnosis.add(NOTE, Check.CERTIFICATES, "", "the nodes speak no TLS with each other",
                    "whoever reaches their cluster, Raft or chunk ports is a node",
                    "keep those ports in a private network, or set lazuli.tls.nodes = required");
        }
    }

    private static void judge(Facts.Certificate certificate, long nowMillis, Diagnosis diagnosis) {
        String name = "the certificate " + certificate.subject() + " of " + certificate.source();
        Instant end = Instant.ofEpochMilli(certificate.notAfterMillis());
        long leftMillis = certificate.notAfterMillis() - nowMillis;
        long lifeMillis = certificate.notAfterMillis() - certificate.notBeforeMillis();
        diagnosis.checked(Check.CERTIFICATES, certificate.source() + ": ends " + end);
        if (leftMillis < 0) {
            diagnosis.add(FAILURE, Check.CERTIFICATES, "", name + " has ended at " + end, REFUSED, RENEW);
        } else if (nowMillis < certificate.notBeforeMillis()) {
            diagnosis.add(FAILURE, Check.CERTIFICATES, "",
                    name + " is not valid before " + Instant.ofEpochMilli(certificate.notBeforeMillis()), REFUSED,
                    "use the former certificate until then; check the clock of this machine");
        } else if (leftMillis < Math.min(SOON_MILLIS, lifeMillis / SOON_PART_OF_LIFE)) {
            diagnosis.add(WARNING, Check.CERTIFICATES, "", name + " ends in " + Words.span(leftMillis) + ", at " + end,
                    "from then on " + REFUSED, RENEW);
        } else if (!certificate.distrust().isEmpty()) {
            diagnosis.add(NOTE, Check.CERTIFICATES, "", "this JDK does not accept " + name + ": " + certificate.distrust(),
                    REFUSED + " unless they trust its issuer and use a name that it lists",
                    "let the proxy send the whole chain, for the name that clients use");
        }
    }
}
