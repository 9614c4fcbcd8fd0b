package io.lazuli.cli.instance;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Prints the logs of a deployment's instances.")
public final class LogsCommand extends CloudCommand {

    private static final long FOLLOW_INTERVAL_NANOS = 500_000_000;

    @Parameters(paramLabel = "NAME[/ROLE/INDEX]", description = "A deployment, or one of its instances.")
    private String name;

    @Option(names = {"-f", "--follow"}, description = "Keep running and print new lines.")
    private boolean follow;

    @Option(names = "--requests", description = "Print the requests to its web roles instead: time, method, path, status, "
            + "duration, instance, request id.")
    private boolean requests;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        boolean one = name.contains("/");
        InstanceAddress address = one ? InstanceAddress.parse(name) : new InstanceAddress(name, "", 0);
        admin.call(DeploymentApi.SHOW, new OfDeployment(address.deployment()));
        Optional<String> instance = one ? Optional.of(address.role() + "/" + address.index()) : Optional.empty();
        RequestLogPrinter requestLog = new RequestLogPrinter(admin, console(), address.deployment(), instance);
        InstanceLogPrinter logs = new InstanceLogPrinter(admin, console(), address.deployment());
        while (true) {
            try {
                if (requests) {
                    requestLog.printNew();
                } else {
                    List<String> instances = instance.map(List::of).orElseGet(logs::instances);
                    instances.forEach(each -> logs.printNew(each, instances.size() > 1 ? each + " | " : ""));
                }
            } catch (AdminException | CliException e) {
                if (!follow) {
                    throw e;
                }
                console().note("lazuli: " + e.getMessage());
            }
            if (!follow) {
                return 0;
            }
            LockSupport.parkNanos(FOLLOW_INTERVAL_NANOS);
            Processes.pause();
        }
    }
}
