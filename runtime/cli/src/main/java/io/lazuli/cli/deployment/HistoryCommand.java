package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli history}. */
@Command(name = "history", description = "Lists the last versions of a deployment, and what became of them.")
public final class HistoryCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        JsonNode history = admin().get(deploymentPath(name) + "/history");
        if (json) {
            printJson(history);
            return 0;
        }
        Table table = new Table("VERSION", "BY", "PACKAGE", "TIME", "OUTCOME", "NOW", "ERROR");
        for (JsonNode entry : history.path("versions")) {
            int version = entry.path("version").asInt();
            table.row(version, entry.path("cause").asText(), UpdateWatch.shortDigest(entry.path("packageDigest")),
                    Instant.ofEpochSecond(entry.path("atMillis").asLong() / 1_000), entry.path("outcome").asText(),
                    standing(history, version), entry.path("error").asText());
        }
        console().print(table.toString());
        return 0;
    }

    private static String standing(JsonNode history, int version) {
        JsonNode update = history.path("update");
        if (update.path("version").asInt() == version) {
            int step = update.path("step").asInt() + 1;
            int steps = update.path("steps").size();
            String stage = update.path("stage").asText();
            return step > steps || stage.equals("migrating") ? stage : stage + ", step " + step + " of " + steps;
        }
        if (history.path("current").asInt() == version) {
            return "live";
        }
        return history.path("staged").asInt() == version ? "staged" : "";
    }
}
