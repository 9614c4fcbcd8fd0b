package io.lazuli.cli.billing;

import io.lazuli.api.meter.BillingApi;
import io.lazuli.cli.report.UsageLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "usage", description = "Shows what accounts and deployments have used.")
public final class UsageCommand extends ReportCommand {

    @Option(names = "--from", paramLabel = "YYYY-MM-DD", description = "The first day, instead of a month.")
    private String from;

    @Option(names = "--to", paramLabel = "YYYY-MM-DD", description = "The last day.")
    private String to;

    @Option(names = "--per", paramLabel = "hour|day", description = "Show each hour or day.")
    private String per;

    @Override
    public Integer call() {
        return report(admin().ask(BillingApi.USAGE, new BillingApi.ShowUsage(from, to, month, per, scope, by, byProject)),
                usage -> UsageLayout.of(usage, per != null));
    }
}
