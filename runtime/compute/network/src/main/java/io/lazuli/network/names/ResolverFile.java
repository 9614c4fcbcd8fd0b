package io.lazuli.network.names;

import io.lazuli.host.PrivateName;
import io.lazuli.kernel.AddressRange;
import io.lazuli.network.rules.AddressPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the machine's {@code resolv.conf} says, as the C library reads it. */
public record ResolverFile(List<InetSocketAddress> servers, List<String> search, List<String> options) {

    private static final Logger LOG = LoggerFactory.getLogger(ResolverFile.class);
    private static final int MAX_SERVERS = 3;

    /** It blocks. A file that cannot be read counts as an empty one. */
    public static ResolverFile read() {
        try {
            return parse(Files.readString(Path.of("/etc/resolv.conf"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            LOG.debug("The machine names no name server", e);
            return parse("");
        }
    }

    static ResolverFile parse(String text) {
        List<InetAddress> servers = new ArrayList<>();
        List<String> search = List.of();
        List<String> options = new ArrayList<>();
        for (String line : text.lines().toList()) {
            List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+"));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> values.stream().findFirst().flatMap(ResolverFile::server).ifPresent(servers::add);
                case "search", "domain" -> search = values;
                case "options" -> options.addAll(values);
                default -> LOG.trace("resolv.conf: '{}' is left out", line);
            }
        }
        return new ResolverFile((servers.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : servers).stream()
                .limit(MAX_SERVERS).map(server -> new InetSocketAddress(server, AddressPlan.DNS_PORT)).toList(), search, options);
    }

    /** A router's link-local address has its device after it. The JDK never looks up what stands in brackets. */
    private static Optional<InetAddress> server(String text) {
        return text.contains("%") ? Optional.ofNullable(new InetSocketAddress("[" + text + "]", 0).getAddress())
                : AddressRange.address(text);
    }

    /** The file for a sandbox. */
    public String inside(InetAddress server, String deployment) {
        return "nameserver " + server.getHostAddress() + "\n"
                + ("search " + PrivateName.domainOf(deployment) + " " + String.join(" ", search)).strip() + "\n"
                + (options.isEmpty() ? "" : "options " + String.join(" ", options) + "\n");
    }
}
