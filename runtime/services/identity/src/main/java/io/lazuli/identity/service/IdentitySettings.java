package io.lazuli.identity.service;

import com.typesafe.config.Config;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.TrustedProxies;
import io.lazuli.net.tls.TlsMode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The keys below {@code lazuli.identity}, which {@code reference.conf} explains.
 *
 * @param sharedGateway tells local clouds of one name apart
 */
record IdentitySettings(
        IssuerAddress address, long keyLifetimeMillis, int maxConnections, TrustedProxies proxies, int sharedGateway) {

    /** @throws SettingsException if a value is wrong */
    static IdentitySettings of(Config config, String host) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.identity");
        String tenant = keys.string("tenant").strip().toLowerCase(Locale.ROOT);
        if (!IdentityNames.isGuid(tenant)) {
            throw keys.wrong("tenant", "must be a GUID");
        }
        String url = keys.stringOrEmpty("url").strip().replaceFirst("/$", "").toLowerCase(Locale.ROOT)
                .replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
        if (!url.isEmpty() && Urls.parse(url).filter(parsed -> parsed.getScheme().matches("https?") && parsed.getHost() != null
                && parsed.getRawPath().isEmpty() && parsed.getRawQuery() == null).isEmpty()) {
            throw keys.wrong("url", "must be an address without a path, such as https://login.example.org");
        }
        String own = TlsMode.ofPort(config, "identity").scheme() + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + PortTable.IDENTITY.advertised(config);
        IssuerAddress address = new IssuerAddress(url.isEmpty() ? own : url, !url.isEmpty(), tenant);
        return new IdentitySettings(
                StandardPorts.of(config).isEmpty() ? address : address.withStandardPorts(PortTable.IDENTITY.advertised(config)),
                keys.millisIn("key-lifetime", TimeUnit.DAYS.toMillis(2), TimeUnit.DAYS.toMillis(3_660)),
                keys.intIn("max-connections", 1, 1_000_000), new TrustedProxies(AddressRange.listOf(keys, "trusted-proxies")),
                config.getInt("lazuli.ports.shared-gateway"));
    }

    /** Cookies ignore ports, so clouds on one machine need other names. All nodes behind one URL need the same. */
    String cookieSuffix(String cloudName) {
        return Randoms.guidOf(address.configured() ? address.url() : cloudName + " " + sharedGateway).substring(0, 8);
    }
}
