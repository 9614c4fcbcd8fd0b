package io.lazuli.meter.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.bill.UsageQuery;
import io.lazuli.meter.budget.Budget;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.service.usage.Owner;
import io.lazuli.storage.service.manage.AccountOperations;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Usage, bills, prices, tags and budgets. Requests are read on the event loop, and answered from another thread. */
public record BillingRoutes(BillingOperations operations, FabricService fabric, AccountOperations accounts) {
    private static final List<Integer> DEFAULT_WARN_AT = List.of(80);

    public CompletionStage<Answer> usage(RoutingContext request) {
        Optional<LocalDate> from = given(request, "from").map(Inputs::day);
        Optional<LocalDate> to = given(request, "to").map(Inputs::day);
        if (given(request, "month").isPresent() && (from.isPresent() || to.isPresent())) {
            throw AdminErrors.invalid("give either a month or days, not both");
        }
        YearMonth month = to.map(YearMonth::from).orElseGet(() -> month(request));
        String per = Parameters.text(request, "per", "total");
        UsageQuery.Interval interval = Arrays.stream(UsageQuery.Interval.values())
                .filter(known -> known.name().equalsIgnoreCase(per)).findFirst()
                .orElseThrow(() -> AdminErrors.invalid("usage is shown per hour or per day, not per '" + per + "'"));
        UsageQuery query = new UsageQuery(from.orElse(month.atDay(1)), to.orElse(month.atEndOfMonth()), interval,
                new Scope(Parameters.text(request, "for", "")), Parameters.text(request, "by", ""));
        return answer(() -> billing().usage(query));
    }

    public CompletionStage<Answer> bill(RoutingContext request) {
        YearMonth month = month(request);
        Scope scope = new Scope(Parameters.text(request, "for", ""));
        String by = Parameters.text(request, "by", "");
        return answer(() -> billing().charges(month).bill(scope, by));
    }

    public CompletionStage<Answer> prices(RoutingContext request) {
        LocalDate day = day(request, "on");
        return answer(() -> pricesOn(day));
    }

    public CompletionStage<Answer> setPrices(RoutingContext request) {
        LocalDate from = day(request, "from");
        String sheet = field(Parameters.body(request), "sheet", String.class).orElse("");
        return answer(() -> {
            billing().setPrices(from, sheet);
            return pricesOn(from);
        });
    }

    public CompletionStage<Answer> removePrices(RoutingContext request) {
        LocalDate from = Inputs.day(request.pathParam("from"));
        return answer(() -> {
            billing().removePrices(from);
            return pricesOn(from);
        });
    }

    private Map<String, Object> pricesOn(LocalDate day) {
        PriceVersions versions = billing().prices();
        return new TreeMap<>(Map.of("from", versions.versionOn(day), "sheets", versions.sheets()));
    }

    /** A POST changes the owner's tags first. */
    public CompletionStage<Answer> tags(RoutingContext request) {
        List<String> changes = request.request().method() == HttpMethod.POST
                ? texts(Parameters.body(request), "tags").orElse(List.of()) : List.of();
        Optional<Owner> owner = given(request, "owner").map(Inputs::owner);
        return answer(() -> {
            owner.ifPresent(this::requireKnown);
            if (!changes.isEmpty()) {
                billing().tag(owner.orElseThrow(() -> AdminErrors.invalid("the parameter 'owner' is missing")), changes);
            }
            Map<String, Map<String, String>> tags = new TreeMap<>(billing().tags());
            owner.ifPresent(one -> tags.keySet().retainAll(Set.of(one.toString())));
            return Map.of("tags", tags);
        });
    }

    public CompletionStage<Answer> budgets() {
        return budgetsAfter(() -> {});
    }

    /** What the body leaves out stays as it is. */
    public CompletionStage<Answer> setBudget(RoutingContext request) {
        String name = request.pathParam("name");
        JsonObject body = Parameters.body(request);
        Optional<Scope> scope = field(body, "scope", String.class).map(Scope::new);
        BigDecimal amount = Inputs.decimal(field(body, "amount", String.class).orElse(""));
        Optional<List<Integer>> warnAt = texts(body, "warnAt").map(texts -> texts.stream()
                .map(text -> (int) Parameters.number("percentage", text.replaceAll("[% ]", ""), 0, Integer.MAX_VALUE)).toList());
        Optional<String> webhook = field(body, "webhook", String.class);
        Optional<Boolean> stop = field(body, "stop", Boolean.class);
        return budgetsAfter(() -> {
            scope.flatMap(Scope::owner).ifPresent(this::requireKnown);
            String currency = operations.budgets().currency();
            operations.budgets().set(name, present -> {
                Budget former = present.orElse(new Budget(Scope.ALL, amount, currency, DEFAULT_WARN_AT, "", false));
                if (stop.orElse(former.stop())) {
                    scope.ifPresent(Scope::requireValueForStop);
                }
                return new Budget(scope.orElse(former.scope()), amount, currency, warnAt.orElse(former.warnAt()),
                        webhook.orElse(former.webhook()), stop.orElse(former.stop()));
            });
        });
    }

    public CompletionStage<Answer> removeBudget(RoutingContext request) {
        String name = request.pathParam("name");
        return confirm(name, () -> operations.budgets().remove(name));
    }

    public CompletionStage<Answer> resumeBudget(RoutingContext request) {
        String name = request.pathParam("name");
        return confirm(name, () -> operations.budgets().resume(name));
    }

    /** Reads no usage, which needs every group of the store. */
    private CompletionStage<Answer> confirm(String name, Runnable change) {
        return answer(() -> {
            change.run();
            return Map.of("name", name);
        });
    }

    private CompletionStage<Answer> budgetsAfter(Runnable change) {
        return answer(() -> {
            change.run();
            return Map.of("budgets", operations.budgets().list());
        });
    }

    /** Catches misspelled names. An owner that is gone is known while it has tags, or charges in the open month. */
    private void requireKnown(Owner owner) {
        Charges charges = billing().charges(billing().openMonth());
        String name = owner.toString();
        if (!charges.tags().containsKey(name) && charges.lines().stream().noneMatch(line -> line.owner().equals(name))) {
            switch (owner.kind()) {
                case ACCOUNT -> Blocking.await(accounts.keys(Parameters.account(owner.name())));
                case DEPLOYMENT -> Blocking.await(fabric.deployment(Parameters.deployment(owner.name())));
            }
        }
    }

    private CompletionStage<Answer> answer(Supplier<Object> work) {
        return operations.call(() -> Answer.ok(new JsonObject(MeterJson.write(work.get()))));
    }

    private Billing billing() {
        return operations.billing();
    }

    private YearMonth month(RoutingContext request) {
        return given(request, "month").map(Inputs::month).orElseGet(billing()::openMonth);
    }

    private LocalDate day(RoutingContext request, String name) {
        return given(request, name).map(Inputs::day).orElseGet(billing()::today);
    }

    private static Optional<String> given(RoutingContext request, String name) {
        return Optional.ofNullable(Parameters.text(request, name, null));
    }

    private static Optional<List<String>> texts(JsonObject body, String name) {
        return field(body, name, JsonArray.class).map(array -> array.stream().map(String::valueOf).toList());
    }

    private static <T> Optional<T> field(JsonObject body, String name, Class<T> type) {
        Object value = body.getValue(name);
        if (value != null && !type.isInstance(value)) {
            throw AdminErrors.invalid("'" + name + "' must be a " + type.getSimpleName());
        }
        return Optional.ofNullable(type.cast(value));
    }
}
