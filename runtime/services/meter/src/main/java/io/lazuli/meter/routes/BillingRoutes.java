package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Permission;
import io.lazuli.api.Routes;
import io.lazuli.api.meter.BillingApi;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Grouping;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.bill.UsageQuery;
import io.lazuli.meter.bill.UsageReport;
import io.lazuli.meter.price.PriceSheet;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.meter.price.TypedSheet;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Usage, bills, prices and tags. Requests are read on the event loop, and answered from another thread.
 *
 * @param hasReached whether all nodes have a format level
 */
public record BillingRoutes(BillingOperations operations, KnownOwners owners, IntPredicate hasReached) {

    public void addTo(Routes routes) {
        MeterErrors.addTo(routes);
        routes.serve(BillingApi.USAGE, this::usage);
        routes.serve(BillingApi.BILL, this::bill);
        routes.serve(BillingApi.PRICES, request -> pricesAfter(day(request.on()), day -> {}));
        routes.serve(BillingApi.SET_PRICES,
                request -> pricesAfter(day(request.from()), day -> setPrices(day, request.sheet().sheet())));
        routes.serve(BillingApi.REMOVE_PRICES, request -> pricesAfter(day(request.from()), billing()::removePrices));
        routes.serve(BillingApi.TAGS, (request, call) -> tagsAfter(request.owner(), List.of(), BillingRights.of(call)));
        routes.serve(BillingApi.SET_TAGS,
                (request, call) -> tagsAfter(request.owner(), request.changes().tags(), BillingRights.of(call)));
    }

    private CompletionStage<BillingApi.Usage> usage(BillingApi.ShowUsage request, Call call) {
        BillingRights rights = BillingRights.of(call);
        Optional<LocalDate> from = Optional.ofNullable(request.from()).map(Inputs::day);
        Optional<LocalDate> to = Optional.ofNullable(request.to()).map(Inputs::day);
        if (request.month() != null && (from.isPresent() || to.isPresent())) {
            throw ApiException.invalid("give either a month or days, not both");
        }
        YearMonth month = to.map(YearMonth::from).orElseGet(() -> month(request.month()));
        UsageQuery.Interval interval = Stream.of(UsageQuery.Interval.values())
                .filter(known -> known.name().equalsIgnoreCase(request.per())).findFirst().orElseThrow(
                        () -> ApiException.invalid("usage is shown per hour or per day, not per '" + request.per() + "'"));
        UsageQuery query = new UsageQuery(from.orElse(month.atDay(1)), to.orElse(month.atEndOfMonth()), interval,
                new Scope(request.scope()), new Grouping(request.by(), request.byProject()));
        return operations.call(() -> {
            UsageReport report = billing().usage(query, rights.audience(billing().payers().current()));
            return new BillingApi.Usage(report.from(), report.to(), report.scope().text(), report.by(),
                    report.lines().stream().map(line -> new BillingApi.UsageLine(line.start(), line.group(), line.meter(),
                            line.resource(), line.variant(), line.quantity(), line.unit())).toList(),
                    rights.project().orElse(null));
        });
    }

    private CompletionStage<BillingApi.Bill> bill(BillingApi.ShowBill request, Call call) {
        BillingRights rights = BillingRights.of(call);
        YearMonth month = month(request.month());
        Scope scope = new Scope(request.scope());
        return operations.call(() -> {
            Payers payers = billing().payers().current();
            Bill bill = billing().charges(month, payers)
                    .bill(rights.audience(payers), scope, new Grouping(request.by(), request.byProject()));
            return new BillingApi.Bill(bill.month(), bill.estimate(), bill.asOf(), bill.currency(), bill.scope().text(),
                    bill.by(), bill.total(), bill.forecast(), bill.groups().stream().map(group -> group(group, payers)).toList(),
                    rights.project().orElse(null));
        });
    }

    private static BillingApi.BillGroup group(Bill.Group group, Payers payers) {
        return new BillingApi.BillGroup(group.name(), group.total(), group.forecast(), group.lines().stream()
                .map(line -> new BillingApi.BillLine(Payer.ownerOf(line.owner()), line.item(), line.from(), line.quantity(),
                        line.unit(), line.price(), line.per(), line.amount(),
                        Payer.of(line.owner()).equals(Payer.DEFAULT) ? null : payers.projectOf(line.owner()))).toList());
    }

    private void setPrices(LocalDate from, String typed) {
        String sheet = TypedSheet.stored(typed);
        if (!hasReached.test(FormatLevel.WORKFLOWS) && PriceSheet.parse(sheet).namesWorkflows()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of workflows; upgrade them first");
        }
        if (!hasReached.test(FormatLevel.DATABASES) && PriceSheet.parse(sheet).namesDatabases()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of databases; upgrade them first");
        }
        if (!hasReached.test(FormatLevel.NETWORKS) && PriceSheet.parse(sheet).namesPorts()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of ports; upgrade them first");
        }
        if (!hasReached.test(FormatLevel.VOLUMES) && PriceSheet.parse(sheet).namesVolumes()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of volumes; upgrade them first");
        }
        if (!hasReached.test(FormatLevel.IMAGES) && PriceSheet.parse(sheet).namesImages()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes can read prices of images; upgrade them first");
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

    private CompletionStage<BillingApi.Tags> tagsAfter(String ownerOrNull, List<String> changes, BillingRights rights) {
        Optional<Owner> owner = Optional.ofNullable(ownerOrNull).map(Inputs::owner);
        return operations.call(() -> {
            Payers payers = billing().payers().current();
            owner.ifPresent(one -> owners.require(one, billing(), payers));
            Optional<String> named = owner.map(one -> payers.holdingOf(one.toString()));
            if (!changes.isEmpty()) {
                tag(named.orElseThrow(() -> ApiException.invalid("the parameter 'owner' is missing")), changes, rights, payers);
            }
            Predicate<String> shown = named.isEmpty() ? rights.audience(payers).includes().and(payers::isLatest)
                    : holding -> holding.equals(named.get()) && rights.may(Permission.READ, holding, payers);
            Map<String, Map<String, String>> tags = new TreeMap<>();
            billing().tags().forEach((holding, own) -> {
                if (shown.test(holding)) {
                    tags.put(Payer.ownerOf(holding), own);
                }
            });
            return new BillingApi.Tags(tags);
        });
    }

    /** With another team's tag, a project could use up a budget of the cloud that stops that team. */
    private void tag(String holding, List<String> changes, BillingRights rights, Payers payers) {
        if (!rights.may(Permission.OWN, holding, payers)) {
            throw BillingRights.forbidden("only an owner of " + Payer.ownerOf(holding) + " changes its tags");
        }
        BiPredicate<Map<String, String>, Map<String, String>> isRefused =
                rights.ownsCloud() ? (before, after) -> false : operations.budgets().crossesBudgetOfCloud();
        billing().tag(holding, changes, (before, after) -> {
            if (isRefused.test(before, after)) {
                throw BillingRights.forbidden("these tags would take " + Payer.ownerOf(holding)
                        + " into or out of a budget of the cloud; only an owner of the cloud may do that");
            }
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
