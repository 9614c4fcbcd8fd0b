package io.lazuli.cli.doctor;

import static io.lazuli.cli.doctor.Finding.Severity.FAILURE;
import static io.lazuli.cli.doctor.Finding.Severity.NOTE;
import static io.lazuli.cli.doctor.Finding.Severity.WARNING;

import java.time.Duration;
import java.time.Instant;

/** Whether the certificates of proxies are valid, and for how long. Short-lived ones are warned of later. */
final class CertificateRules {

    private static final long SOON_MILLIS = Duration.ofDays(30).toMillis();
    private static final int SOON_PART_OF_LIFE = 4;
    private static final String REFUSED = "clients refuse to connect over HTTPS";
    private static final String RENEW = "renew it, and let the proxy load the new one";

    private CertificateRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        if (facts.certificates().isEmpty()) {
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
