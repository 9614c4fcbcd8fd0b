package io.lazuli.cli.instance;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Prints the logs of a deployment's instances.")
public final class LogsCommand extends CloudCommand {

    private static final long FOLLOW_INTERVAL_NANOS = 500_000_000;

    @Parameters(paramLabel = InstanceAddress.LABEL, description = "A deployment, one of its roles, or one instance.")
    private String name;

    @Option(names = {"-f", "--follow"}, description = "Keep running and print new lines.")
    private boolean follow;

    @Option(names = {"-n", "--tail"}, paramLabel = "N", description = "Begin with the last N lines of each instance.")
    private Integer lastLines;

    @Option(names = "--since", paramLabel = "TIME", description = "From this time on: 10m, 2h, 2030-01-31 or '2030-01-31 14:00'.")
    private String since;

    @Option(names = "--requests", description = "Print the requests to its web roles instead: time, method, path, status, "
            + "duration, instance, request id.")
    private boolean requests;

    @Override
    public Integer call() {
        InstanceAddress address = InstanceAddress.parse(name);
        LogWindow window = window();
        AdminClient admin = admin();
        Deployment deployment = DeploymentLookup.require(admin, address.deployment()).value();
        requireRole(admin, deployment, address);
        RequestLogPrinter requestLog = new RequestLogPrinter(admin, console(), address, window);
        InstanceLogPrinter logs = new InstanceLogPrinter(admin, console(), address.deployment());
        while (true) {
            try {
                if (requests) {
                    requestLog.printNew();
                } else {
                    List<String> instances = address.index() != null ? List.of(address.role() + "/" + address.index())
                            : Stream.concat(logs.instances().stream().filter(address::covers),
                                    lastOfRolesAtZero(deployment, address, logs)).distinct().toList();
                    instances.forEach(each -> logs.printNew(each, instances.size() > 1 ? each + " | " : "", window));
                }
            } catch (AdminException | CliException e) {
                if (!follow) {
                    throw e;
                }
                console().note("lazuli: " + e.getMessage());
            }
            if (!follow) {
                if (!requests && address.role() == null && !logs.hasPrinted()) {
                    deployment.roles().stream().filter(role -> role.kind().equals("job")).findFirst()
                            .ifPresent(job -> console().note("The instances have no such lines. Jobs have their own logs:"
                                    + " 'lazuli jobs logs " + deployment.name() + "/" + job.name() + "'."));
                }
                return 0;
            }
            LockSupport.parkNanos(FOLLOW_INTERVAL_NANOS);
            Processes.pause();
        }
    }

    /** The instance with the index 0 is the last to stop. */
    private static Stream<String> lastOfRolesAtZero(Deployment deployment, InstanceAddress address, InstanceLogPrinter logs) {
        return deployment.roles().stream().filter(role -> role.instances() == 0 && !role.kind().equals("job"))
                .map(role -> role.name() + "/0").filter(address::covers).filter(logs::hasLog);
    }

    private LogWindow window() {
        if (lastLines != null && lastLines < 0) {
            throw new CliException("-n must be a number of lines, 0 or more");
        }
        return new LogWindow(lastLines, since == null ? Instant.MIN : DurationText.parse(since).map(Instant.now()::minus)
                .orElseGet(() -> TimeText.earliestOf("--since", since, ZoneId.systemDefault())));
    }

    /** The cloud itself answers for a single instance, which may be one that only stops. */
    private static void requireRole(AdminClient admin, Deployment deployment, InstanceAddress address) {
        if (address.role() == null || address.index() != null) {
            return;
        }
        String role = address.role();
        boolean added = deployment.roles().stream().noneMatch(any -> any.name().equals(role))
                && Lookup.find(admin, JobApi.LIST, new OfDeployment(deployment.name())).stream()
                        .flatMap(listed -> listed.jobs().stream()).anyMatch(job -> job.role().equals(role));
        if (added || DeploymentLookup.requireRole(deployment, role).kind().equals("job")) {
            throw new CliException("'" + role + "' is a job; 'lazuli jobs logs " + deployment.name() + "/" + role
                    + "' prints the log of its newest run");
        }
    }
}
