package io.lazuli.cli.billing;

import io.lazuli.api.meter.BillingApi;
import io.lazuli.cli.report.BillLayout;
import picocli.CommandLine.Command;

@Command(name = "bill", description = "Shows what a month costs. The open month is an estimate with a forecast.")
public final class BillCommand extends ReportCommand {

    @Override
    public Integer call() {
        return report(admin().ask(BillingApi.BILL, new BillingApi.ShowBill(month, scope, by, byProject)), BillLayout::of);
    }
}
