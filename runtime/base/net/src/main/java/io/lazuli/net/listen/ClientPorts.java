package io.lazuli.net.listen;

import com.typesafe.config.Config;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What protects each port for clients, during one life of a node. Any thread. */
public final class ClientPorts implements AutoCloseable {

    private final Config config;
    private final CloudTls tls;
    private final DescriptorBudget descriptors = new DescriptorBudget();
    private final Map<String, PortSecurity> ports = new ConcurrentHashMap<>();

    public ClientPorts(Config config, CloudTls tls) {
        this.config = config;
        this.tls = tls;
    }

    public DescriptorBudget descriptors() {
        return descriptors;
    }

    /** @param port the last part of its key {@code lazuli.ports.NAME} */
    public PortSecurity of(String port) {
        return ports.computeIfAbsent(port, name -> {
            TlsMode mode = TlsMode.ofPort(config, name);
            boolean withLoopback = PortTable.named(name).filter(row -> row.has(Port.Trait.LOOPBACK)).isPresent();
            return new PortSecurity(mode, Optional.of(tls.certificates()).filter(any -> mode != TlsMode.OFF),
                    tls.settings().limits(),
                    mode == TlsMode.REQUIRED && withLoopback ? Optional.of(new LoopbackPort()) : Optional.empty(), descriptors);
        });
    }

    @Override
    public void close() {
        ports.values().forEach(port -> port.loopback().ifPresent(LoopbackPort::close));
    }
}
