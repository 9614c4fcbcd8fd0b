package io.lazuli.admin.settings;

import com.typesafe.config.Config;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.listen.TrustedProxies;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;

/**
 * What protects the port of the management API, or that of the metrics.
 *
 * @param trustedProxies whose {@code X-Forwarded-For} and {@code X-Forwarded-Proto} count
 * @param consoleOrigins at which the console is reached besides the node's own address, as browsers write them
 * @param standardPorts whether visitors of port 443 may arrive here, even if the port is bound to loopback
 */
public record AdminPort(PortSecurity security, int maxConnections, List<AddressRange> trustedProxies,
        List<String> consoleOrigins, boolean standardPorts) {

    public static AdminPort of(Config config, PortSecurity security) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.admin");
        return new AdminPort(security, reader.intIn("max-connections", 1, 1_000_000),
                AddressRange.listOf(reader, "trusted-proxies"),
                reader.strings("console-origins").stream().map(text -> origin(text, reader)).toList(),
                StandardPorts.of(config).isPresent());
    }

    private static String origin(String text, SettingsReader reader) {
        String url = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!ConsoleSetup.URL.matcher(url).matches()) {
            throw reader.wrong("console-origins", "must have http://HOST[:PORT] or https://HOST[:PORT], unlike '" + text + "'");
        }
        return url.replaceFirst(url.startsWith("https:") ? ":443$" : ":80$", "");
    }

    /** Without TLS. */
    public static AdminPort plain(Config config) {
        return of(config, PortSecurity.plain(config));
    }

    public ClientAcceptor newAcceptor(String name) {
        return new ClientAcceptor(name, security, maxConnections, trustedProxies, () -> false);
    }

    /** Whether the request has come in plain although TLS is required. */
    public boolean refuses(HttpServerRequest request) {
        return security.requiresTls() && !new TrustedProxies(trustedProxies).isHttps(request);
    }

    /** Whether a connection from this address has come from another machine by a standard port. */
    public boolean isVisitor(String peer) {
        return standardPorts && AddressRange.address(peer).filter(InetAddress::isLoopbackAddress).isEmpty();
    }

    /** Who has sent it, as one client. */
    public String clientOf(HttpServerRequest request) {
        return new TrustedProxies(trustedProxies).clientOf(request);
    }
}
