package io.lazuli.meter.bill;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.JsonDocument;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.Utc;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.meter.project.PayerSource;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prices, tags, usage and charges of the cloud; the same on every node. Any thread that may block. */
public final class Billing {
    private static final Logger LOG = LoggerFactory.getLogger(Billing.class);
    /** How long after the end of a month usage may still arrive for its bill. */
    private static final Duration GRACE = Duration.ofDays(1);
    /** Before the open one. Their hourly rows are all there. */
    private static final int WHOLE_MONTHS = 12;

    /** The open month before the window of the forecast. The window moves every hour, and then this is read again. */
    private record Earlier(Instant until, Payers payers, DailyUsage usage) {}

    private final HourlyUsage usage;
    private final Documents documents;
    private final PayerSource payers;
    private final Clock clock;
    private final JsonDocument<PriceVersions> prices;
    private final JsonDocument<Tags> tags;
    private volatile Earlier earlier = new Earlier(Instant.MIN, Payers.NONE, new DailyUsage());
    private volatile YearMonth archivedUpTo;

    /** For a cloud without projects. */
    public Billing(HourlyUsage usage, Documents documents, Clock clock) {
        this(usage, documents, PayerSource.NONE, clock);
    }

    public Billing(HourlyUsage usage, Documents documents, PayerSource payers, Clock clock) {
        this.payers = payers;
        this.usage = usage;
        this.documents = documents;
        this.clock = clock;
        this.prices = new JsonDocument<>(documents, "prices", PriceVersions.class, PriceVersions::initial);
        this.tags = new JsonDocument<>(documents, "tags", Tags.class, Tags::none);
    }

    public LocalDate today() {
        return Utc.today(clock);
    }

    public YearMonth openMonth() {
        return Utc.month(clock);
    }

    public PriceVersions prices() {
        return prices.read();
    }

    public void setPrices(LocalDate from, String sheet) {
        prices.update(versions -> versions.with(from, sheet, openMonth()));
    }

    public void removePrices(LocalDate from) {
        prices.update(versions -> versions.without(from, openMonth()));
    }

    public PayerSource payers() {
        return payers;
    }

    /** Today's, by holding. */
    public Map<String, Map<String, String>> tags() {
        return tags.read().in(openMonth());
    }

    /** Each change is {@code key=value}, or {@code key=} to remove the tag. */
    public void tag(Owner owner, List<String> changes) {
        tag(owner.toString(), changes, (before, after) -> { });
    }

    /** @param check sees the holding's tags before and after the changes, and may refuse them by an exception */
    public void tag(String holding, List<String> changes, BiConsumer<Map<String, String>, Map<String, String>> check) {
        YearMonth month = openMonth();
        tags.update(all -> {
            Tags changed = all.with(holding, changes, month);
            check.accept(all.of(holding, month), changed.of(holding, month));
            return changed;
        });
    }

    /** Gives an owner that was moved the tags that it had in its former project, and no others. */
    public void carryTags(Owner owner) {
        Payers known = payers.noted();
        String holding = known.holdingOf(owner.toString());
        YearMonth month = openMonth();
        Tags present = tags.read();
        known.formerHoldingOf(owner.toString()).filter(former -> !present.of(former, month).equals(present.of(holding, month)))
                .ifPresent(former -> tags.update(all -> all.replacing(holding, all.of(former, month), month)));
    }

    public UsageReport usage(UsageQuery query, Audience audience) {
        return UsageReport.read(audience.payers().split(usage), query, tags.read(), audience);
    }

    public Charges charges(YearMonth month) {
        return charges(month, payers.current());
    }

    public Charges charges(YearMonth month, Payers known) {
        Instant now = Instant.ofEpochMilli(clock.epochMillis()).truncatedTo(ChronoUnit.SECONDS);
        YearMonth open = YearMonth.from(Utc.day(now));
        if (month.isAfter(open)) {
            throw MeterException.invalid(month + " has not begun; the open month is " + open + " (UTC)");
        }
        if (month.equals(open)) {
            return estimate(month, now, known);
        }
        return month.isAfter(lastFinalMonth()) ? ofEnded(month, true, known) : archived(month, known);
    }

    /** Stores the default prices and the final charges, so that they outlive this release and the hourly rows. */
    public void archive() {
        YearMonth last = lastFinalMonth();
        if (!last.equals(archivedUpTo)) {
            if (prices.stored().isEmpty()) {
                prices.update(UnaryOperator.identity());
            }
            Payers known = payers.noted();
            for (YearMonth month = openMonth().minusMonths(WHOLE_MONTHS); !month.isAfter(last); month = month.plusMonths(1)) {
                archived(month, known);
            }
            archivedUpTo = last;
        }
    }

    /** A clock that has jumped ahead closes no month. */
    private YearMonth lastFinalMonth() {
        return YearMonth.from(Utc.day(Instant.ofEpochMilli(clock.settledMillis()).minus(GRACE))).minusMonths(1);
    }

    private Charges archived(YearMonth month, Payers known) {
        ChargeArchive archive = new ChargeArchive(documents, month);
        return archive.read().orElseGet(() -> {
            if (month.isBefore(openMonth().minusMonths(WHOLE_MONTHS))) {
                throw new MeterException(MeterException.Reason.NOT_FOUND, "there is no bill for " + month);
            }
            Charges charges = ofEnded(month, false, known);
            if (charges.lines().isEmpty()) {
                return charges;
            }
            LOG.info("closing the bill of {}", month);
            return archive.storeOnce(charges);
        });
    }

    private Charges ofEnded(YearMonth month, boolean estimate, Payers known) {
        Rating rating = new Rating(month, prices().of(month));
        return new Charges(month.toString(), estimate, Utc.end(month).toString(), rating.currency().getCurrencyCode(),
                tags.read().in(month), rating.lines(daily(month, Utc.end(month), known)), null);
    }

    private Charges estimate(YearMonth month, Instant now, Payers paying) {
        Forecast forecast = new Forecast(now);
        Earlier known = earlier;
        if (!known.until().equals(forecast.windowStart()) || !known.payers().equals(paying)) {
            known = new Earlier(forecast.windowStart(), paying, daily(month, forecast.windowStart(), paying));
            earlier = known;
        }
        DailyUsage soFar = known.usage().copy();
        Blocking.await(paying.split(usage).read(known.until(), Utc.end(month), page -> {
            page.forEach(soFar::add);
            page.forEach(forecast::add);
        }));
        Rating rating = new Rating(month, prices().of(month));
        return new Charges(month.toString(), true, now.toString(), rating.currency().getCurrencyCode(), tags.read().in(month),
                rating.lines(soFar), rating.lines(forecast.extend(soFar, key -> paying.isLatest(key.owner().toString()))));
    }

    private DailyUsage daily(YearMonth month, Instant until, Payers known) {
        DailyUsage daily = new DailyUsage();
        Instant from = Utc.start(month.atDay(1));
        if (from.isBefore(until)) {
            Blocking.await(known.split(usage).read(from, until, page -> page.forEach(daily::add)));
        }
        return daily;
    }
}
