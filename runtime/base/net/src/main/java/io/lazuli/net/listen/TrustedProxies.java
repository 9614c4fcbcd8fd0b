package io.lazuli.net.listen;

import io.lazuli.kernel.AddressRange;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The proxies whose {@code X-Forwarded-For} and {@code X-Forwarded-Proto} count. */
public record TrustedProxies(List<AddressRange> ranges) {

    /** Whether the client has spoken HTTPS, to this node or to a proxy. */
    public boolean isHttps(HttpServerRequest request) {
        return request.isSSL()
                || isProxy(peer(request)) && entries(request, "X-Forwarded-Proto").getFirst().equalsIgnoreCase("https");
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

    /** Whether it has come directly from a sandbox that has its own network. */
    public static boolean isFromSandbox(HttpServerRequest request) {
        return SandboxClients.isSandbox(peer(request));
    }

    private boolean isProxy(InetAddress address) {
        return SandboxClients.isTrustedProxy(address, ranges);
    }

    private static List<String> entries(HttpServerRequest request, String header) {
        return Stream.of(String.join(",", request.headers().getAll(header)).split(",", -1)).map(String::strip).toList();
    }

    private static InetAddress peer(HttpServerRequest request) {
        return AddressRange.address(request.remoteAddress().hostAddress().replaceFirst("%.*", "")).orElseThrow();
    }
}
