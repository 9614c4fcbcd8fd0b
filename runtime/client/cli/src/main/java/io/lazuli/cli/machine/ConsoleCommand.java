package io.lazuli.cli.machine;

import io.lazuli.api.server.ServerApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.io.IOException;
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
        Reply<ServerApi.Address> link;
        try {
            link = adminOfCloud().ask(ServerApi.CONSOLE_LINK);
        } catch (AdminException e) {
            throw !e.code().equals("NotFound") ? e
                    : new CliException("the cloud's version of Lazuli makes no such address; upgrade it first");
        }
        print(link, json, address -> Console.plain(address.url()));
        if (!noBrowser && !json && Keyboard.find().isPresent() && link.value().url().matches("https?://.*")) {
            open(link.value().url());
        }
        return 0;
    }

    private void open(String url) {
        String opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
        try {
            new ProcessBuilder(opener, url).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            console().note("Open it in a browser; '" + opener + "' cannot be started here.");
        }
    }
}
