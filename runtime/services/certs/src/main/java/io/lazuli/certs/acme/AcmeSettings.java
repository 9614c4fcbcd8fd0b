package io.lazuli.certs.acme;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** {@code lazuli.tls.acme}, which {@code reference.conf} explains. */
record AcmeSettings(URI directory, Optional<String> contact, Optional<Path> ca, Backoff retries, Duration checkInterval) {

    private static final long MAX_PAUSE_MILLIS = Duration.ofHours(12).toMillis();

    /** Empty without a directory. */
    static Optional<AcmeSettings> of(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.tls.acme");
        String directory = keys.stringOrEmpty("directory").strip();
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        if (!directory.matches("https://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._~/-]*)?")) {
            throw keys.wrong("directory", "must be an https URL without a query");
        }
        if (TlsMode.ofPort(config, "gateway") == TlsMode.OFF) {
            throw keys.wrong("directory", "needs lazuli.tls.gateway = optional or required");
        }
        String contact = keys.stringOrEmpty("contact").strip().replaceFirst("^mailto:", "");
        if (!contact.isEmpty() && !contact.matches("[A-Za-z0-9._+-]+@[A-Za-z0-9.-]+")) {
            throw keys.wrong("contact", "must be one mail address");
        }
        return Optional.of(new AcmeSettings(URI.create(directory), Optional.of(contact).filter(text -> !text.isEmpty()),
                TlsSettings.path(config, "lazuli.tls.acme.ca"),
                Backoff.exponential(keys.millisIn("retry-after", 1_000, MAX_PAUSE_MILLIS), MAX_PAUSE_MILLIS),
                Duration.ofMillis(keys.millisIn("check-interval", 100, 60_000))));
    }
}
