package io.lazuli.cli.billing;

import java.util.List;

/** The commands that show and limit what a cloud costs. */
public final class BillingCommands {

    public static final List<Class<?>> ALL = List.of(
            UsageCommand.class, BillCommand.class, PricesCommand.class, TagCommand.class, BudgetCommand.class);

    private BillingCommands() {}
}
