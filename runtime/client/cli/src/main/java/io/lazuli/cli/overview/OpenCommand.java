package io.lazuli.cli.overview;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.deployment.StartCommand;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Browser;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.traffic.TrafficText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli open}. */
@Command(name = "open", description = {
    "Opens a deployment in the browser.",
    "It always prints the address. Without a role it takes the role web, or the only one that has an address."})
public final class OpenCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME[/ROLE]", description = "The deployment, or one of its roles.")
    private String name;

    @Option(names = "--no-browser", description = "Only print the address.")
    private boolean noBrowser;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** @param urls all addresses of the role */
    record Opened(String role, String url, List<String> urls) {}

    @Override
    public Integer call() {
        String[] parts = name.split("/", 2);
        Deployment deployment = DeploymentLookup.require(admin(), parts[0]).value();
        Deployment.Role role = Addresses.choose(deployment, parts.length == 1 || parts[1].isEmpty() ? null : parts[1]);
        String url = role.urls().getFirst();
        if (json) {
            printJson(new Opened(role.name(), url, role.urls()));
            return 0;
        }
        console().print(Console.plain(url));
        printNotes(deployment, role);
        if (!noBrowser) {
            Browser.open(url, console());
        }
        return 0;
    }

    /** Tells of other addresses, and why the page may not come. */
    private void printNotes(Deployment deployment, Deployment.Role role) {
        String info = "'lazuli info " + deployment.name() + "'";
        int addresses = Addresses.all(deployment).size();
        if (addresses > 1) {
            console().note(deployment.name() + " has " + addresses + " addresses; " + info + " shows them.");
        }
        if (Boolean.TRUE.equals(deployment.stopped())) {
            console().note(StartCommand.textOfStopped(deployment));
        } else if (role.ready() == 0 && (role.instances() > 0 || role.scaling() == null)) {
            console().note(deployment.name() + "/" + role.name() + " has " + Words.count(role.instances(), "instance")
                    + (role.instances() == 0 ? "" : ", and none is ready") + "; " + info + " tells more.");
        }
        TrafficText.of(deployment).forEach(console()::note);
    }
}
