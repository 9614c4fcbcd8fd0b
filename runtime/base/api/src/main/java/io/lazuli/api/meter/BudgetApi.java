package io.lazuli.api.meter;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * Limits for the charges of each month. A new budget belongs to the request's project, and to the cloud if it names none. Only
 * the owners of that project or of the cloud change it.
 */
public final class BudgetApi {

    public static final Endpoint<Empty, Budgets> LIST = Endpoint.get(
            "/budgets", Permission.READ, Empty.class, Budgets.class, "Lists the budgets with what is spent").on(Target.ANY);
    public static final Endpoint<SetBudget, Budgets> SET = Endpoint.post(
            "/budgets/{name}", Permission.OWN, SetBudget.class, Budgets.class,
            "Creates or changes a budget; what the body leaves out stays as it is").on(Target.ANY);
    public static final Endpoint<OfBudget, BudgetName> REMOVE = Endpoint.delete(
            "/budgets/{name}", Permission.OWN, OfBudget.class, BudgetName.class, "Removes a budget").on(Target.ANY);
    public static final Endpoint<OfBudget, BudgetName> RESUME = Endpoint.post(
            "/budgets/{name}/resume", Permission.OWN, OfBudget.class, BudgetName.class,
            "Lets the deployments that a budget has stopped run for the rest of the month").on(Target.ANY);

    private BudgetApi() {}

    public record OfBudget(@InPath String name) {}

    public record BudgetName(String name) {}

    public record SetBudget(@InPath String name, @InBody BudgetChange change) {}

    /**
     * @param amount a decimal number
     * @param warnAt percentages of the amount
     * @param stop whether the scope's deployments are stopped at 100 percent
     */
    public record BudgetChange(
            @Omittable String scope, String amount, @Omittable List<String> warnAt, @Omittable String webhook,
            @Omittable Boolean stop) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static BudgetChange read(JsonNode body) {
            return new BudgetChange(
                    BodyFields.text(body, "scope"), Objects.requireNonNullElse(BodyFields.text(body, "amount"), ""),
                    BodyFields.texts(body, "warnAt"), BodyFields.text(body, "webhook"), BodyFields.bool(body, "stop"));
        }
    }

    public record Budgets(List<Budget> budgets) {}

    /**
     * A budget in the open month.
     *
     * @param reachedPercent the highest of {@code warnAt} that is reached, or 0
     * @param stopping whether it keeps its deployments stopped now
     * @param text the warning for people; empty if there is none
     * @param project null for a budget of the cloud
     */
    public record Budget(
            String name, String scope, String month, BigDecimal amount, String currency, BigDecimal spent,
            @Omittable BigDecimal forecast, List<Integer> warnAt, int reachedPercent, String webhookHost, boolean stop,
            boolean stopping, boolean resumed, String text, @Omittable String project) {}
}
