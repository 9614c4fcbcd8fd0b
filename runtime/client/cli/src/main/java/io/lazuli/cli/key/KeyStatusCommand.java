package io.lazuli.cli.key;

import io.lazuli.api.Empty;
import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.api.keys.MasterKeyApi.MasterKeyState;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Shows the id of the master key, and which nodes have it.")
final class KeyStatusCommand extends CloudCommand {

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        print(adminOfCloud().ask(MasterKeyApi.STATE, Empty.INSTANCE), json, KeyStatusCommand::text);
        return 0;
    }

    private static String text(MasterKeyState state) {
        StringBuilder text = new StringBuilder(state.id() == null
                ? "The cloud has no master key, so secrets and keys are stored in clear.\n"
                : "The master key is " + state.id() + ", since "
                        + Instant.ofEpochMilli(state.sinceMillis()).truncatedTo(ChronoUnit.SECONDS) + ".\n");
        if (!state.lostIds().isEmpty()) {
            text.append("Given up as lost: ").append(String.join(", ", state.lostIds())).append(".\n");
        }
        Table table = new Table("NODE", "HAS THE KEY", "NEWEST IN ITS FILE");
        state.nodes().forEach(node -> table.row(node.node(), state.id() == null ? "-" : node.hasKeyInUse() ? "yes" : "no",
                node.newestId() == null ? "-" : node.newestId()));
        return text.append(table).toString();
    }
}
