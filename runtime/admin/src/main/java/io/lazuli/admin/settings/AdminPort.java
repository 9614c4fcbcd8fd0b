package io.lazuli.admin.settings;

import com.typesafe.config.Config;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.listen.AddressShares;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.PortSecurity;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * What protects the port of the management API, or that of the metrics.
 *
 * @param trustedProxies whose {@code X-Forwarded-For} and {@code X-Forwarded-Proto} count
 */
public record AdminPort(PortSecurity security, int maxConnections, List<AddressRange> trustedProxies) {

    public static AdminPort of(Config config, PortSecurity security) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.admin");
        return new AdminPort(security, reader.intIn("max-connections", 1, 1_000_000),
                AddressRange.listOf(reader, "trusted-proxies"));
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
        return security.requiresTls() && !request.isSSL()
                && !(isProxy(peer(request)) && entries(request, "X-Forwarded-Proto").getFirst().equalsIgnoreCase("https"));
    }

    /** Who has sent it, as one client. Proxies append, so what stands before the outermost one's entry is the client's own. */
    public String clientOf(HttpServerRequest request) {
        InetAddress client = peer(request);
        if (isProxy(client)) {
            for (String entry : entries(request, "X-Forwarded-For").reversed()) {
                client = AddressRange.address(entry).orElse(client);
                if (!isProxy(client)) {
                    break;
                }
            }
        }
        return AddressShares.clientOf(client);
    }

    private boolean isProxy(InetAddress address) {
        return trustedProxies.stream().anyMatch(range -> range.contains(address));
    }

    private static List<String> entries(HttpServerRequest request, String header) {
        return Stream.of(String.join(",", request.headers().getAll(header)).split(",", -1)).map(String::strip).toList();
    }

    private static InetAddress peer(HttpServerRequest request) {
        return AddressRange.address(request.remoteAddress().hostAddress().replaceFirst("%.*", "")).orElseThrow();
    }
}
