package io.lazuli.cli.billing;

import io.lazuli.api.meter.BudgetApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.report.Report;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "budget", description = "Shows and changes monthly budgets, which warn or stop deployments.", subcommands = {
    BudgetCommand.ListBudgets.class, BudgetCommand.SetBudget.class, BudgetCommand.ResumeBudget.class,
    BudgetCommand.RemoveBudget.class})
public final class BudgetCommand extends CloudCommand {
    private static final String STARTS_AGAIN = "What only this budget has stopped starts again at the next check.";

    @Override
    public Integer call() {
        return options().execute("budget", "list");
    }

    private static String table(BudgetApi.Budgets answer) {
        Table table = new Table("BUDGET", "FOR", "AMOUNT", "SPENT", "FORECAST", "WARNS AT", "STOPS", "WEBHOOK");
        StringBuilder warnings = new StringBuilder();
        for (BudgetApi.Budget budget : answer.budgets()) {
            StringJoiner warnAt = new StringJoiner(" ");
            budget.warnAt().forEach(percent -> warnAt.add(percent + "%"));
            String stops = budget.resumed() ? "not this month" : "yes";
            table.row(budget.name(), whom(budget),
                    Report.exact(budget.amount()) + " " + budget.currency(), Report.exact(budget.spent()),
                    Report.exact(budget.forecast()), warnAt, budget.stop() ? stops : "no",
                    budget.webhookHost());
            if (!budget.text().isEmpty()) {
                warnings.append("\nWarning: ").append(budget.text());
            }
        }
        return answer.budgets().isEmpty() ? "No budgets." : table.toString() + warnings;
    }

    private static String whom(BudgetApi.Budget budget) {
        if (budget.project() == null) {
            return budget.scope().isEmpty() ? "the cloud" : budget.scope();
        }
        return (budget.scope().isEmpty() ? "all" : budget.scope()) + " in project " + budget.project();
    }

    @Command(name = "list", description = "Shows the budgets, and what is spent in the open month.")
    static final class ListBudgets extends CloudCommand {
        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            print(admin().ask(BudgetApi.LIST), json, BudgetCommand::table);
            return 0;
        }
    }

    @Command(name = "set", description = "Creates or changes a budget. Options that are left out stay as they are.")
    static final class SetBudget extends CloudCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The budget.")
        private String name;

        @Parameters(index = "1", paramLabel = "AMOUNT", description = "For each month, in the currency of the prices.")
        private String amount;

        @Option(names = "--for", paramLabel = "SCOPE",
                description = "account/NAME, deployment/NAME, database/NAME, project/NAME or those with KEY=VALUE (default: "
                        + "the whole project, or without one the whole cloud).")
        private String scope;

        @Option(names = "--cloud", description = "A budget of the cloud, although the context names a project.")
        private boolean ofCloud;

        @Option(names = "--warn-at", paramLabel = "PERCENT", split = ",", description = "Besides 100 (default: 80).")
        private List<String> warnAt;

        @Option(names = "--webhook", paramLabel = "URL", description = "Gets each warning as a POST; '' for none.")
        private String webhook;

        @Option(names = "--stop", negatable = true, description = "Stop the scope's deployments when the amount is reached.")
        private Boolean stop;

        @Override
        public Integer call() {
            if (ofCloud && options().givenProject().isPresent()) {
                throw new CliException(
                        "give either --cloud or --project; the cloud's budget for a project has --for project/NAME");
            }
            BudgetApi.BudgetChange change = new BudgetApi.BudgetChange(scope, amount, warnAt, webhook, stop);
            console().print(table((ofCloud ? adminOfCloud() : admin())
                    .call(BudgetApi.SET, new BudgetApi.SetBudget(name, change))));
            return 0;
        }
    }

    @Command(name = "resume", description = "Starts what a budget has stopped. It stops nothing more in this month.")
    static final class ResumeBudget extends CloudCommand {
        @Parameters(paramLabel = "NAME", description = "The budget.")
        private String name;

        @Override
        public Integer call() {
            admin().call(BudgetApi.RESUME, new BudgetApi.OfBudget(name));
            console().print("Resumed. " + STARTS_AGAIN);
            return 0;
        }
    }

    @Destroys
    @Command(name = "rm", description = "Removes a budget, and starts what it has stopped.")
    static final class RemoveBudget extends CloudCommand {
        @Parameters(paramLabel = "NAME", description = "The budget.")
        private String name;

        @Override
        public Integer call() {
            admin().call(BudgetApi.REMOVE, new BudgetApi.OfBudget(name));
            console().print("Removed. " + STARTS_AGAIN);
            return 0;
        }
    }
}
