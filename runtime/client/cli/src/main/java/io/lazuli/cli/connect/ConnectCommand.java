package io.lazuli.cli.connect;

import io.lazuli.api.server.TunnelApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.instance.InstanceAddress;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.BlockingListeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli connect}. */
@Command(name = "connect", description = {
    "Brings a private port of a role to this machine's loopback, until Ctrl-C.",
    "Each connection passes the management API and its audit log. Every program on this machine can use the port."})
public final class ConnectCommand extends CloudCommand {

    private static final String HOST = "127.0.0.1";
    private static final int ANY_PORT = 0;

    @Parameters(index = "0", paramLabel = "NAME/ROLE[/INDEX]", description = "A role, or an instance as 'lazuli ps' shows it.")
    private String name;

    @Parameters(index = "1", paramLabel = "PORT", description = "A declared port, by number or name; 80 for a web role's HTTP.")
    private String port;

    @Option(names = "--local-port", paramLabel = "N",
            description = "The port to listen on; 0 for any. Default: the same number if it is free, else any.")
    private Integer localPort;

    @Option(names = "--json", description = "Print the address as one line of JSON.")
    private boolean json;

    /** The output of {@code --json}. */
    record Listening(String host, int port) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        InstanceAddress address = InstanceAddress.parse(name);
        if (address.role() == null) {
            throw new CliException("name a role too, as in " + name + "/ROLE; 'lazuli ps " + name + "' shows them");
        }
        if (localPort != null && (localPort < 0 || localPort > HostPort.MAX_PORT)) {
            throw new CliException("--local-port must be from 0 to " + HostPort.MAX_PORT);
        }
        TunnelApi.OfPort target = new TunnelApi.OfPort(address.deployment(), address.role(), port, address.index());
        AdminClient admin = admin();
        try (ServerSocketChannel listener = listen(numberOf(admin, target))) {
            int bound = listener.socket().getLocalPort();
            if (json) {
                printJsonLine(new Listening(HOST, bound));
            } else {
                console().print(HOST + ":" + bound + " leads to port " + port + " of " + name + ". Ctrl-C ends it.");
            }
            new PortForwarder(listener, () -> TunnelConnection.open(admin, target),
                    problem -> console().note("lazuli: a connection has failed: " + problem)).run();
        }
        return 0;
    }

    /** It fails if the cloud has no such port. */
    private static int numberOf(AdminClient admin, TunnelApi.OfPort target) {
        return Lookup.requireSupport("has no private ports", () -> admin.call(TunnelApi.CHECK, target)).port();
    }

    private ServerSocketChannel listen(int preferred) throws IOException {
        try {
            return bind(localPort == null ? preferred : localPort);
        } catch (SocketException e) {
            if (localPort != null) {
                throw new CliException("cannot listen on " + HOST + ":" + localPort + ": " + e.getMessage());
            }
            return bind(ANY_PORT);
        }
    }

    private static ServerSocketChannel bind(int number) throws IOException {
        return BlockingListeners.tcp(new InetSocketAddress(HOST, number), PortForwarder.MAX_CONNECTIONS);
    }
}
