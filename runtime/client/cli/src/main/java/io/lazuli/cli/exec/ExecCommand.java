package io.lazuli.cli.exec;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.shell.ShellApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.instance.InstanceAddress;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli exec}. */
@Command(name = ExecCommand.NAME, showEndOfOptionsDelimiterInUsageHelp = true, description = {
    "Runs a command beside a running program or image, with its files, network and limits.",
    "It gets this input, and a terminal if there is one here. It ends with the connection."})
public final class ExecCommand extends CloudCommand {

    public static final String NAME = "exec";

    @Parameters(index = "0", paramLabel = InstanceAddress.LABEL,
            description = "An instance as 'lazuli ps' shows it, or a deployment or role that has only one.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND",
            description = "The program and its arguments. Write -- before them.")
    private List<String> command;

    /** Docker and kubectl need these for what is always so here. */
    @Option(names = {"-i", "-it"}, hidden = true)
    boolean interactive;

    @Override
    public Integer call() throws InterruptedException {
        InstanceAddress given = InstanceAddress.parse(name);
        AdminClient admin = admin();
        InstanceAddress instance = instance(admin, given);
        return RemoteShell.run(options(), command, invocation -> admin.connect(ShellApi.EXEC,
                new ShellApi.Exec(instance.deployment(), instance.role(), instance.index(), invocation), ShellConnection::new));
    }

    private static InstanceAddress instance(AdminClient admin, InstanceAddress given) {
        return given.index() != null ? given : InstanceChoice.only(DeploymentLookup.require(admin, given.deployment()).value(),
                given.role(), admin.call(DeploymentApi.INSTANCES, ListInstances.of(given.deployment())).instances());
    }
}
