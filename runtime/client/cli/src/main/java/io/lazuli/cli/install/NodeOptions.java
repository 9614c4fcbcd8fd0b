package io.lazuli.cli.install;

import io.lazuli.cli.local.PortPlan;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.kernel.NodeId;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** What {@code init} and {@code join} are told of this machine. */
final class NodeOptions {

    @Option(names = "--host", paramLabel = "ADDRESS",
            description = "IPv4 address or DNS name at which other nodes reach this machine (default: found, or asked for).")
    private String host;

    @Option(names = "--bind-host", paramLabel = "ADDRESS",
            description = "Where the node listens, such as 0.0.0.0 for all addresses (default: at --host).")
    private String bindHost;

    @Option(names = "--name", paramLabel = "NAME", description = "The node's name (default: node-1, node-2, and so on).")
    private String name;

    @Option(names = "--fault-domain", paramLabel = "NAME", description = "What fails together with it, such as a rack.")
    private String faultDomain;

    @Option(names = "--port-offset", paramLabel = "K", description = "Added to all ports (default: 0).")
    private Integer portOffset;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "300", converter = NumberOptions.Seconds.class,
            description = "How long to wait for the node (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    int timeoutSeconds() {
        return timeoutSeconds;
    }

    NodeSpec spec(Supplier<String> foundHost) {
        return over(new NodeSpec("", host == null ? foundHost.get() : host, "", 0, NodeSpec.ALL_DUTIES, ""));
    }

    /** The same node, with what the options name. */
    NodeSpec over(NodeSpec node) {
        if (name != null && !NodeId.isValid(name)) {
            throw new CliException("--name must have 1 to 63 of a-z, 0-9 and -, and a hyphen neither first nor last");
        }
        if (portOffset != null && (portOffset < 0 || portOffset > PortPlan.MAX_OFFSET)) {
            throw new CliException("--port-offset must be between 0 and " + PortPlan.MAX_OFFSET);
        }
        String address = HostChoice.checked("--host", host == null ? node.host() : host);
        if (address.equals("0.0.0.0")) {
            throw new CliException("--host must name one address; '--bind-host 0.0.0.0' lets the node listen at all");
        }
        return new NodeSpec(name == null ? node.name() : name, address,
                bindHost == null ? node.bindHost() : HostChoice.checked("--bind-host", bindHost),
                portOffset == null ? node.portOffset() : portOffset, node.duties(),
                faultDomain == null ? node.faultDomain() : faultDomain);
    }
}
