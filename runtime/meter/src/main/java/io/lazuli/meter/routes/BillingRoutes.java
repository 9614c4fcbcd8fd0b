package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.meter.BillingApi;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.bill.UsageQuery;
import io.lazuli.meter.bill.UsageReport;
import io.lazuli.meter.price.PriceSheet;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.service.usage.Owner;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Usage, bills, prices and tags. Requests are read on the event loop, and answered from another thread.
 *
 * @param knowsWorkflows whether all nodes do
 */
public record BillingRoutes(BillingOperations operations, KnownOwners owners, BooleanSupplier knowsWorkflows) {

    public void addTo(Routes routes) {
        MeterErrors.addTo(routes);
        routes.serve(BillingApi.USAGE, this::usage);
        routes.serve(BillingApi.BILL, this::bill);
        routes.serve(BillingApi.PRICES, request -> pricesAfter(day(request.on()), day -> {}));
        routes.serve(BillingApi.SET_PRICES,
                request -> pricesAfter(day(request.from()), day -> setPrices(day, request.sheet().sheet())));
        routes.serve(BillingApi.REMOVE_PRICES, request -> pricesAfter(day(request.from()), billing()::removePrices));
        routes.serve(BillingApi.TAGS, request -> tagsAfter(request.owner(), List.of()));
        routes.serve(BillingApi.SET_TAGS, request -> tagsAfter(request.owner(), request.changes().tags()));
    }

    private CompletionStage<BillingApi.Usage> usage(BillingApi.ShowUsage request) {
        Optional<LocalDate> from = Optional.ofNullable(request.from()).map(Inputs::day);
        Optional<LocalDate> to = Optional.ofNullable(request.to()).map(Inputs::day);
        if (request.month() != null && (from.isPresent() || to.isPresent())) {
            throw ApiException.invalid("give either a month or days, not both");
        }
        YearMonth month = to.map(YearMonth::from).orElseGet(() -> month(request.month()));
        UsageQuery.Interval interval = Stream.of(UsageQuery.Interval.values())
                .filter(known -> known.name().equalsIgnoreCase(request.per())).findFirst().orElseThrow(
                        () -> ApiException.invalid("usage is shown per hour or per day, not per '" + request.per() + "'"));
        UsageQuery query = new UsageQuery(
                from.orElse(month.atDay(1)), to.orElse(month.atEndOfMonth()), interval, new Scope(request.scope()), request.by());
        return operations.call(() -> {
            UsageReport report = billing().usage(query);
            return new BillingApi.Usage(report.from(), report.to(), report.scope().text(), report.by(),
                    report.lines().stream().map(line -> new BillingApi.UsageLine(line.start(), line.group(), line.meter(),
                            line.resource(), line.variant(), line.quantity(), line.unit())).toList());
        });
    }

    private CompletionStage<BillingApi.Bill> bill(BillingApi.ShowBill request) {
        YearMonth month = month(request.month());
        Scope scope = new Scope(request.scope());
        return operations.call(() -> {
            Bill bill = billing().charges(month).bill(scope, request.by());
            return new BillingApi.Bill(bill.month(), bill.estimate(), bill.asOf(), bill.currency(), bill.scope().text(),
                    bill.by(), bill.total(), bill.forecast(), bill.groups().stream().map(BillingRoutes::group).toList());
        });
    }

    private static BillingApi.BillGroup group(Bill.Group group) {
        return new BillingApi.BillGroup(group.name(), group.total(), group.forecast(), group.lines().stream()
                .map(line -> new BillingApi.BillLine(line.owner(), line.item(), line.from(), line.quantity(), line.unit(),
                        line.price(), line.per(), line.amount())).toList());
    }

    private void setPrices(LocalDate from, String sheet) {
        if (!knowsWorkflows.getAsBoolean() && PriceSheet.parse(sheet).namesWorkflows()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of workflows; upgrade them first");
        }
        billing().setPrices(from, sheet);
    }

    private CompletionStage<BillingApi.Prices> pricesAfter(LocalDate day, Consumer<LocalDate> change) {
        return operations.call(() -> {
            change.accept(day);
            PriceVersions versions = billing().prices();
            return new BillingApi.Prices(versions.versionOn(day), versions.sheets());
        });
    }

    private CompletionStage<BillingApi.Tags> tagsAfter(String ownerOrNull, List<String> changes) {
        Optional<Owner> owner = Optional.ofNullable(ownerOrNull).map(Inputs::owner);
        return operations.call(() -> {
            owner.ifPresent(one -> owners.require(one, billing()));
            if (!changes.isEmpty()) {
                billing().tag(owner.orElseThrow(() -> ApiException.invalid("the parameter 'owner' is missing")), changes);
            }
            Map<String, Map<String, String>> tags = new TreeMap<>(billing().tags());
            owner.ifPresent(one -> tags.keySet().retainAll(Set.of(one.toString())));
            return new BillingApi.Tags(tags);
        });
    }

    private Billing billing() {
        return operations.billing();
    }

    private YearMonth month(String textOrNull) {
        return textOrNull == null ? billing().openMonth() : Inputs.month(textOrNull);
    }

    private LocalDate day(String textOrNull) {
        return textOrNull == null ? billing().today() : Inputs.day(textOrNull);
    }
}
