package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.AddressRange;
import io.lazuli.net.listen.SandboxClients;
import io.vertx.core.MultiMap;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What trusted proxies say about the client of a request. Proxies append to {@code X-Forwarded-*}, so the lists are read from
 * the right. What stands before the entry of the outermost trusted proxy comes from the client and is ignored.
 *
 * @param address of the client; null if it is that of the connection
 * @param authority host and port that the client asked for; null if they are those of {@code Host}
 */
record Forwarded(String address, boolean https, String authority) {

    static final Forwarded NOTHING = new Forwarded(null, false, null);

    private static final int MAX_PROXIES = 16;
    private static final Pattern AUTHORITY = Pattern.compile("([A-Za-z0-9._-]{1,254}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?");
    private static final Pattern PORT_OR_ZONE = Pattern.compile("(?:\\[([^]]*)]|([0-9.]+))(?::[0-9]+)?$|([^%]*)%.*");

    /** @param peer the address at the other end of the connection */
    static Forwarded of(String peer, MultiMap headers, List<AddressRange> proxies) {
        if (!isProxy(peer, proxies)) {
            return NOTHING;
        }
        List<String> chain = entries(headers, "X-Forwarded-For");
        int hops = 0;
        while (hops < Math.min(chain.size() - 1, MAX_PROXIES) && isProxy(fromRight(chain, hops), proxies)) {
            hops++;
        }
        String host = fromRight(entries(headers, "X-Forwarded-Host"), hops);
        return new Forwarded(
                chain.isEmpty() ? null : parse(fromRight(chain, hops)).map(InetAddress::getHostAddress).orElse("unknown"),
                fromRight(entries(headers, "X-Forwarded-Proto"), hops).equalsIgnoreCase("https"),
                AUTHORITY.matcher(host).matches() ? host : null);
    }

    private static boolean isProxy(String text, List<AddressRange> proxies) {
        return parse(text).filter(address -> SandboxClients.isTrustedProxy(address, proxies)).isPresent();
    }

    private static Optional<InetAddress> parse(String text) {
        Matcher decorated = PORT_OR_ZONE.matcher(text);
        return AddressRange.address(decorated.matches() ? decorated.replaceFirst("$1$2$3") : text);
    }

    private static List<String> entries(MultiMap headers, String name) {
        return headers.contains(name) ? List.of(String.join(",", headers.getAll(name)).split(",", -1)) : List.of();
    }

    /** A list is shorter if proxies pass its header on without appending. */
    private static String fromRight(List<String> entries, int hops) {
        return entries.isEmpty() ? "" : entries.get(Math.max(0, entries.size() - 1 - hops)).strip();
    }
}
