package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.HubApi;
import io.lazuli.cli.terminal.DurationText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "token", description = {
    "Prints a bearer token for the workflow port. It ends when its account key is rolled.",
    "Without --hub or --deployment it is for all hubs of the account."})
final class MakeToken extends HubCall {

    @Option(names = "--rights", paramLabel = "RIGHT", split = ",",
            description = "Some of read, write, work and manage (default: read,write,work).")
    private List<String> rights = List.of();

    @Option(names = "--valid-for", paramLabel = "TIME", description = "Such as 12h or 90d (default: until the key is rolled).")
    private String validFor;

    @Option(names = "--key", paramLabel = "N", description = "The account key that signs, 1 or 2 (default: 1).")
    private Integer key;

    @Override
    void run() {
        Long seconds = validFor == null ? null : DurationText.of("--valid-for", validFor).toSeconds();
        String hub = chosenHub().orElse(null);
        tell(cloud().ask(HubApi.TOKEN, new HubApi.MakeToken(account(), hub, rights, seconds, key)), HubApi.Token::token);
    }
}
