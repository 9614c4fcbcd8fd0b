package io.lazuli.cli.machine;

import io.lazuli.api.server.ServerApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.Browser;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli console}. */
@Command(name = "console", description = {
    "Prints the address of the console, and opens it from a terminal.",
    "With the admin token, as on the cloud's own machine, the address signs you in. It works once, for two minutes."})
public final class ConsoleCommand extends CloudCommand {

    @Option(names = "--no-browser", description = "Only print the address.")
    private boolean noBrowser;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = adminOfCloud();
        Reply<ServerApi.Address> link = Lookup.requireSupport("makes no such address",
                () -> options().installed().flatMap(InstalledNode::consoleOrigin).flatMap(origin -> linkAt(origin, admin))
                        .orElseGet(() -> admin.ask(ServerApi.CONSOLE_LINK)));
        print(link, json, address -> Console.plain(address.url()));
        if (!noBrowser && !json) {
            Browser.open(link.value().url(), console());
        }
        return 0;
    }

    /** A link counts only at the node that has made it. So the console's name is used only if it leads to one node. */
    private Optional<Reply<ServerApi.Address>> linkAt(String origin, AdminClient admin) {
        String obstacle = "it does not lead to one node over HTTPS";
        try {
            List<InetAddress> nodes = new ArrayList<>();
            options().installed().flatMap(InstalledNode::virtualIp).ifPresent(nodes::add);
            for (String endpoint : admin.endpoints()) {
                nodes.add(InetAddress.getByName(URI.create(endpoint).getHost()));
            }
            InetAddress[] named = InetAddress.getAllByName(URI.create(origin).getHost());
            if (origin.startsWith("https:") && named.length == 1 && nodes.contains(named[0])) {
                return Optional.of(admin.onlyAt(origin).ask(ServerApi.CONSOLE_LINK));
            }
        } catch (UnknownHostException | IllegalArgumentException e) {
            obstacle = "its name is not known here";
        } catch (CliException e) {
            obstacle = "it does not answer here";
        }
        console().note(Console.plain("People sign in at " + origin + "/. This address names a node instead, because " + obstacle
                + ". A browser may warn of the node's certificate."));
        return Optional.empty();
    }
}
