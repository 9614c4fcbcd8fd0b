package io.lazuli.certs.acme;

import com.typesafe.config.Config;
import io.lazuli.api.Name;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * {@code lazuli.tls.acme}, which {@code reference.conf} explains.
 *
 * @param roots of {@code ca-pem}; none if there is a {@code ca}
 */
record AcmeSettings(URI directory, Optional<String> contact, Optional<Path> ca, List<X509Certificate> roots,
        List<String> storageAccounts, Backoff retries, Duration checkInterval, Optional<DnsHook> dnsHook,
        Optional<ExternalAccount> externalAccount) {

    /** Their names must fit into the state beside {@link AcmeState#MAX_HOSTS} others. */
    private static final int MAX_STORAGE_ACCOUNTS = 50;
    private static final long MAX_PAUSE_MILLIS = Duration.ofHours(12).toMillis();
    private static final long MAX_DNS_WAIT_MILLIS = Duration.ofMinutes(30).toMillis();
    /** The hook gets no other variable of the node, because they may hold its secrets. */
    private static final Pattern HOOK_VARIABLES = Pattern.compile("PATH|HOME|LANG|TMPDIR|(?i:(https?|no)_proxy)");

    /** What a server's operator has given out, to bind ACME accounts to a customer. */
    record ExternalAccount(String keyId, SecretKey hmacKey) {

        @Override
        public String toString() {
            return "ExternalAccount";
        }
    }

    /** Empty without a directory. */
    static Optional<AcmeSettings> of(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.tls.acme");
        List<X509Certificate> roots = readRoots(keys);
        List<String> storageAccounts = readStorageAccounts(keys);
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
        Optional<Path> ca = TlsSettings.path(config, "lazuli.tls.acme.ca");
        return Optional.of(new AcmeSettings(URI.create(directory), Optional.of(contact).filter(text -> !text.isEmpty()),
                ca, ca.isPresent() ? List.of() : roots, storageAccounts,
                Backoff.exponential(keys.millisIn("retry-after", 1_000, MAX_PAUSE_MILLIS), MAX_PAUSE_MILLIS),
                Duration.ofMillis(keys.millisIn("check-interval", 100, 60_000)),
                TlsSettings.path(config, "lazuli.tls.acme.dns-hook").map(program -> readDnsHook(program, keys, config)),
                readExternalAccount(keys)));
    }

    /** Whether this node can answer the challenge for that name. */
    boolean canOrder(String host) {
        return dnsHook.isPresent() || !Certificates.isWildcard(host);
    }

    private static List<X509Certificate> readRoots(SettingsReader keys) {
        String text = keys.stringOrEmpty("ca-pem");
        if (text.contains("PRIVATE KEY")) {
            throw keys.wrong("ca-pem", "must hold no private key, because the cloud's settings show it");
        }
        try {
            return text.isBlank() ? List.of() : Pem.parse(text);
        } catch (IOException e) {
            throw keys.wrong("ca-pem", "must be certificates as PEM: " + e.getMessage());
        }
    }

    private static List<String> readStorageAccounts(SettingsReader keys) {
        List<String> accounts = keys.strings("storage-accounts");
        if (accounts.size() > MAX_STORAGE_ACCOUNTS || !accounts.stream().allMatch(name -> name.matches(Name.ACCOUNT.pattern()))) {
            throw keys.wrong("storage-accounts",
                    "must be at most " + MAX_STORAGE_ACCOUNTS + " names of accounts, each of 3 to 24 characters: a-z and 0-9");
        }
        return accounts;
    }

    private static DnsHook readDnsHook(Path program, SettingsReader keys, Config config) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(HOOK_VARIABLES.asMatchPredicate().negate());
        keys.stringsByName("dns-hook-secrets").forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*") || value.contains("\0")) {
                throw keys.wrong("dns-hook-secrets", "must have names of letters, digits and _, and values without NUL");
            }
            environment.put(name, value);
        });
        return new DnsHook(program, Map.copyOf(environment),
                Duration.ofMillis(keys.millisIn("dns-hook-timeout", 1_000, MAX_DNS_WAIT_MILLIS)),
                Duration.ofMillis(keys.millisIn("dns-propagation-delay", 0, MAX_DNS_WAIT_MILLIS)),
                new Redactor(config, environment, List.of()));
    }

    private static Optional<ExternalAccount> readExternalAccount(SettingsReader keys) {
        String keyId = keys.stringOrEmpty("eab-key-id").strip();
        String hmacKey = keys.stringOrEmpty("eab-hmac-key").strip();
        if (keyId.isEmpty() != hmacKey.isEmpty()) {
            throw keys.wrong("eab-key-id", "and eab-hmac-key must be set together");
        }
        try {
            return keyId.isEmpty() ? Optional.empty() : Optional.of(new ExternalAccount(keyId,
                    new SecretKeySpec(Base64.getUrlDecoder().decode(hmacKey.replace('+', '-').replace('/', '_')), "HMAC")));
        } catch (IllegalArgumentException quotesTheKey) {
            throw keys.wrong("eab-hmac-key", "must be Base64, as the server's operator has given it");
        }
    }
}
