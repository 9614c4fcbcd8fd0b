package io.lazuli.network;

import com.typesafe.config.Config;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.network.rules.AddressPlan;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code lazuli.network}.
 *
 * @param maxConnections of one sandbox to the cloud and its roles, and again to the outside
 * @param sharedConnections to the outside, of all projects together beyond their guaranteed ones
 * @param trustedProxies of all ports together
 */
record NetworkSettings(AddressRange range, int maxConnections, int sharedConnections, List<AddressRange> trustedProxies) {

    static NetworkSettings of(Config config) {
        SettingsReader all = new SettingsReader(config).under("lazuli");
        AddressRange range = AddressRange.parse(all.string("network.range"))
                .filter(parsed -> parsed.addressBytes() == Integer.BYTES && parsed.hostBits() == AddressPlan.HOST_BITS)
                .filter(parsed -> !parsed.addressAt(0).isLoopbackAddress())
                .orElseThrow(() -> all.wrong("network.range", "must be an IPv4 network of the length 18, such as 10.213.0.0/18"));
        return new NetworkSettings(range, all.intIn("network.max-connections", 16, 60_000),
                all.intIn("network.shared-connections", 16, 1_000_000),
                Stream.of("admin", "gateway", "http", "identity").map(service -> service + ".trusted-proxies").filter(all::has)
                        .flatMap(key -> AddressRange.listOf(all, key).stream()).toList());
    }
}
