package io.lazuli.cli.machine;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli secure}, which is {@code up --secure} for a cloud that exists. */
@Command(name = "secure", description = {
    "Readies the cloud of this machine for teams, with one restart. It first says what will stop working.",
    "The cloud gets an admin token, TLS between its nodes, the checks of production, and a secret key for devstoreaccount1."})
public final class SecureCommand extends CloudCommand {

    static final String KEEP_KEY = "--keep-public-key";
    static final String KEEP_KEY_HELP = "Keep UseDevelopmentStorage=true working. Every role can then use the data of default.";
    static final String YES = "--yes";
    static final String YES_HELP = "Do not ask on a terminal before a cloud is secured.";

    @Option(names = KEEP_KEY, description = KEEP_KEY_HELP)
    private boolean keepsPublicKey;

    @Option(names = YES, description = YES_HELP)
    private boolean yes;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        CloudDirectory cloud = directoryOnly();
        if (cloud.nodes().isEmpty()) {
            throw new CliException("there is no cloud in " + cloud.root() + "; 'lazuli up --secure' makes one");
        }
        List<String> line = new ArrayList<>(List.of("up", "--secure"));
        if (keepsPublicKey) {
            line.add(KEEP_KEY);
        }
        if (yes) {
            line.add(YES);
        }
        if (json) {
            line.add("--json");
        }
        return options().execute(line.toArray(String[]::new));
    }
}
