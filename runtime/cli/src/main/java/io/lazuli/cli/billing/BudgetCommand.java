package io.lazuli.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private static String path(String name) {
        return "/budgets/" + AdminClient.encode(name);
    }

    private static String table(JsonNode answer) {
        Table table = new Table("BUDGET", "FOR", "AMOUNT", "SPENT", "FORECAST", "WARNS AT", "STOPS", "WEBHOOK");
        StringBuilder warnings = new StringBuilder();
        for (JsonNode budget : answer.path("budgets")) {
            StringJoiner warnAt = new StringJoiner(" ");
            budget.path("warnAt").forEach(percent -> warnAt.add(percent + "%"));
            String scope = budget.path("scope").asText();
            String stops = budget.path("resumed").asBoolean() ? "not this month" : "yes";
            table.row(budget.path("name").asText(), scope.isEmpty() ? "the cloud" : scope,
                    budget.path("amount").asText() + " " + budget.path("currency").asText(), budget.path("spent").asText(),
                    budget.path("forecast").asText(), warnAt, budget.path("stop").asBoolean() ? stops : "no",
                    budget.path("webhookHost").asText());
            if (!budget.path("text").asText().isEmpty()) {
                warnings.append("\nWarning: ").append(budget.path("text").asText());
            }
        }
        return answer.path("budgets").isEmpty() ? "No budgets." : table.toString() + warnings;
    }

    @Command(name = "list", description = "Shows the budgets, and what is spent in the open month.")
    static final class ListBudgets extends CloudCommand {
        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            JsonNode answer = admin().get("/budgets");
            if (json) {
                printJson(answer);
            } else {
                console().print(table(answer));
            }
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
                description = "account/NAME, deployment/NAME or those with KEY=VALUE (default: the whole cloud).")
        private String scope;

        @Option(names = "--warn-at", paramLabel = "PERCENT", split = ",", description = "Besides 100 (default: 80).")
        private List<String> warnAt;

        @Option(names = "--webhook", paramLabel = "URL", description = "Gets each warning as a POST; '' for none.")
        private String webhook;

        @Option(names = "--stop", negatable = true, description = "Stop the scope's deployments when the amount is reached.")
        private Boolean stop;

        @Override
        public Integer call() {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("amount", amount);
            body.put("scope", scope);
            body.put("warnAt", warnAt);
            body.put("webhook", webhook);
            body.put("stop", stop);
            console().print(table(admin().post(path(name), body)));
            return 0;
        }
    }

    @Command(name = "resume", description = "Starts what a budget has stopped. It stops nothing more in this month.")
    static final class ResumeBudget extends CloudCommand {
        @Parameters(paramLabel = "NAME", description = "The budget.")
        private String name;

        @Override
        public Integer call() {
            admin().post(path(name) + "/resume", Map.of());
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
            admin().delete(path(name));
            console().print("Removed. " + STARTS_AGAIN);
            return 0;
        }
    }
}
