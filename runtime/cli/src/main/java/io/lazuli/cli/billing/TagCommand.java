package io.lazuli.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "tag", description = "Shows or changes the tags by which bills are split.")
public final class TagCommand extends CloudCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "OWNER", description = "account/NAME or deployment/NAME.")
    private String owner;

    @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = "Tags to set; KEY= removes one.")
    private List<String> changes = List.of();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        String path = "/tags" + new Query().add("owner", owner);
        JsonNode answer = changes.isEmpty() ? admin().get(path) : admin().post(path, Map.of("tags", changes));
        if (json) {
            printJson(answer);
            return 0;
        }
        Table table = new Table("OWNER", "KEY", "VALUE");
        answer.path("tags").properties().forEach(tagged -> tagged.getValue().properties()
                .forEach(tag -> table.row(tagged.getKey(), tag.getKey(), tag.getValue().asText())));
        console().print(answer.path("tags").isEmpty() ? "No tags." : table.toString());
        return 0;
    }
}
