package io.lazuli.cli.billing;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.meter.BillingApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "tag", description = "Shows or changes the tags by which bills are split.")
public final class TagCommand extends CloudCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "OWNER",
            description = "account/NAME, deployment/NAME or database/NAME.")
    private String owner;

    @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = "Tags to set; KEY= removes one.")
    private List<String> changes = List.of();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        Reply<BillingApi.Tags> reply = changes.isEmpty() ? admin().ask(BillingApi.TAGS, new BillingApi.ShowTags(owner))
                : admin().ask(BillingApi.SET_TAGS, new BillingApi.SetTags(owner, new BillingApi.TagChanges(changes)));
        print(reply, json, TagCommand::table);
        return 0;
    }

    private static String table(BillingApi.Tags all) {
        Table table = new Table("OWNER", "KEY", "VALUE");
        all.tags().forEach((tagged, tags) -> tags.forEach((key, value) -> table.row(tagged, key, value)));
        return all.tags().isEmpty() ? "No tags." : table.toString();
    }
}
