package io.lazuli.meter.bill;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.JsonDocument;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.Utc;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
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
    private record Earlier(Instant until, DailyUsage usage) {}

    private final HourlyUsage usage;
    private final Documents documents;
    private final Clock clock;
    private final JsonDocument<PriceVersions> prices;
    private final JsonDocument<Tags> tags;
    private volatile Earlier earlier = new Earlier(Instant.MIN, new DailyUsage());
    private volatile YearMonth archivedUpTo;

    public Billing(HourlyUsage usage, Documents documents, Clock clock) {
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

    /** Today's, by owner. */
    public Map<String, Map<String, String>> tags() {
        return tags.read().in(openMonth());
    }

    /** Each change is {@code key=value}, or {@code key=} to remove the tag. */
    public void tag(Owner owner, List<String> changes) {
        tags.update(all -> all.with(owner, changes, openMonth()));
    }

    public UsageReport usage(UsageQuery query) {
        return UsageReport.read(usage, query, tags.read());
    }

    public Charges charges(YearMonth month) {
        Instant now = Instant.ofEpochMilli(clock.epochMillis()).truncatedTo(ChronoUnit.SECONDS);
        YearMonth open = YearMonth.from(Utc.day(now));
        if (month.isAfter(open)) {
            throw MeterException.invalid(month + " has not begun; the open month is " + open + " (UTC)");
        }
        if (month.equals(open)) {
            return estimate(month, now);
        }
        return month.isAfter(lastFinalMonth()) ? ofEnded(month, true) : archived(month);
    }

    /** Stores the default prices and the final charges, so that they outlive this release and the hourly rows. */
    public void archive() {
        YearMonth last = lastFinalMonth();
        if (!last.equals(archivedUpTo)) {
            if (prices.stored().isEmpty()) {
                prices.update(UnaryOperator.identity());
            }
            for (YearMonth month = openMonth().minusMonths(WHOLE_MONTHS); !month.isAfter(last); month = month.plusMonths(1)) {
                archived(month);
            }
            archivedUpTo = last;
        }
    }

    /** A clock that has jumped ahead closes no month. */
    private YearMonth lastFinalMonth() {
        return YearMonth.from(Utc.day(Instant.ofEpochMilli(clock.settledMillis()).minus(GRACE))).minusMonths(1);
    }

    private Charges archived(YearMonth month) {
        ChargeArchive archive = new ChargeArchive(documents, month);
        return archive.read().orElseGet(() -> {
            if (month.isBefore(openMonth().minusMonths(WHOLE_MONTHS))) {
                throw new MeterException(MeterException.Reason.NOT_FOUND, "there is no bill for " + month);
            }
            Charges charges = ofEnded(month, false);
            if (charges.lines().isEmpty()) {
                return charges;
            }
            LOG.info("closing the bill of {}", month);
            return archive.storeOnce(charges);
        });
    }

    private Charges ofEnded(YearMonth month, boolean estimate) {
        Rating rating = new Rating(month, prices().of(month));
        return new Charges(month.toString(), estimate, Utc.end(month).toString(), rating.currency().getCurrencyCode(),
                tags.read().in(month), rating.lines(daily(month, Utc.end(month))), null);
    }

    private Charges estimate(YearMonth month, Instant now) {
        Forecast forecast = new Forecast(now);
        Earlier known = earlier;
        if (!known.until().equals(forecast.windowStart())) {
            known = new Earlier(forecast.windowStart(), daily(month, forecast.windowStart()));
            earlier = known;
        }
        DailyUsage soFar = known.usage().copy();
        Blocking.await(usage.read(known.until(), Utc.end(month), page -> {
            page.forEach(soFar::add);
            page.forEach(forecast::add);
        }));
        Rating rating = new Rating(month, prices().of(month));
        return new Charges(month.toString(), true, now.toString(), rating.currency().getCurrencyCode(), tags.read().in(month),
                rating.lines(soFar), rating.lines(forecast.extend(soFar)));
    }

    private DailyUsage daily(YearMonth month, Instant until) {
        DailyUsage daily = new DailyUsage();
        Instant from = Utc.start(month.atDay(1));
        if (from.isBefore(until)) {
            Blocking.await(usage.read(from, until, page -> page.forEach(daily::add)));
        }
        return daily;
    }
}
