package io.lazuli.net.listen;

import com.typesafe.config.Config;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.ServerCertificates;
import io.lazuli.net.tls.TlsMode;
import java.util.Optional;

/**
 * What protects one port for clients.
 *
 * @param certificates empty if the mode is off
 * @param loopback where the same is served in plain to the node's own machine; present if TLS is required
 * @param descriptors the same for all ports of a node
 */
public record PortSecurity(
        TlsMode mode, Optional<ServerCertificates> certificates, NetLimits limits, Optional<LoopbackPort> loopback,
        DescriptorBudget descriptors) {

    /** Without TLS. */
    public static PortSecurity plain(Config config) {
        return plain(NetLimits.of(config), new DescriptorBudget());
    }

    private static PortSecurity plain(NetLimits limits, DescriptorBudget descriptors) {
        return new PortSecurity(TlsMode.OFF, Optional.empty(), limits, Optional.empty(), descriptors);
    }

    /** That of {@link #loopback}. */
    public PortSecurity withoutTls() {
        return plain(limits, descriptors);
    }

    /** That of {@link #loopback}, for a protocol whose clients may insist on TLS. */
    public PortSecurity withOptionalTls(ServerCertificates shown) {
        return new PortSecurity(TlsMode.OPTIONAL, Optional.of(shown), limits, Optional.empty(), descriptors);
    }

    public boolean requiresTls() {
        return mode == TlsMode.REQUIRED;
    }
}
