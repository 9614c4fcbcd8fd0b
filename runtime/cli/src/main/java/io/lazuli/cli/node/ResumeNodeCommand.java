package io.lazuli.cli.node;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a drain back. */
@Command(name = "resume", description = "Lets a drained node take instances and traffic again. Running instances do not move.")
public final class ResumeNodeCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", description = "The node.")
    private String name;

    @Override
    public Integer call() {
        admin().post("/nodes/" + AdminClient.encode(name) + "/resume", Map.of());
        console().print(name + " takes instances and traffic again.");
        return 0;
    }
}
