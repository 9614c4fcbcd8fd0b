package io.lazuli.api.meter;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Usage, bills, prices and tags. Months are written as {@code 2026-12}, days as {@code 2026-12-31}. */
public final class BillingApi {

    public static final Endpoint<ShowUsage, Usage> USAGE = Endpoint.get(
            "/usage", Permission.READ, ShowUsage.class, Usage.class, "Shows what was used in a month or on some days")
            .on(Target.ANY);
    public static final Endpoint<ShowBill, Bill> BILL = Endpoint.get(
            "/bill", Permission.READ, ShowBill.class, Bill.class, "Shows the bill of a month").on(Target.ANY);
    public static final Endpoint<ShowPrices, Prices> PRICES = Endpoint.get(
            "/prices", Permission.READ, ShowPrices.class, Prices.class, "Shows the price sheets");
    public static final Endpoint<SetPrices, Prices> SET_PRICES = Endpoint.post(
            "/prices", Permission.OWN, SetPrices.class, Prices.class, "Sets the price sheet from a day on");
    public static final Endpoint<RemovePrices, Prices> REMOVE_PRICES = Endpoint.delete(
            "/prices/{from}", Permission.OWN, RemovePrices.class, Prices.class, "Removes the price sheet that begins on a day");
    public static final Endpoint<ShowTags, Tags> TAGS = Endpoint.get(
            "/tags", Permission.READ, ShowTags.class, Tags.class, "Shows the tags of all owners or of one")
            .on(Target.resourceIn("owner").orAny());
    public static final Endpoint<SetTags, Tags> SET_TAGS = Endpoint.post(
            "/tags", Permission.OWN, SetTags.class, Tags.class, "Changes the tags of an owner")
            .on(Target.resourceIn("owner"));

    static final String SCOPE = "An owner such as account/shop, project/shop, or a tag such as team=shop; empty for all";
    static final String BY = "The key of the tag whose values name the groups; empty if owners do";
    static final String BY_PROJECT = "Whether projects name the groups, such as project/shop";

    private BillingApi() {}

    public record ShowUsage(
            @InQuery("The first day") String from,
            @InQuery("The last day") String to,
            @InQuery("In place of days; the open one if neither is given") String month,
            @InQuery(value = "total, day or hour", fallback = "total") String per,
            @InQuery(value = SCOPE, name = "for", fallback = "") String scope,
            @InQuery(value = BY, fallback = "") String by,
            @InQuery(value = BY_PROJECT, fallback = "false") Boolean byProject) {}

    /** @param project to which the report is narrowed */
    public record Usage(
            String from, String to, String scope, @Omittable String by, List<UsageLine> lines, @Omittable String project) {}

    public record UsageLine(
            String start, String group, String meter, String resource, String variant, BigDecimal quantity, String unit) {}

    public record ShowBill(
            @InQuery("The open one if it is not given") String month,
            @InQuery(value = SCOPE, name = "for", fallback = "") String scope,
            @InQuery(value = BY, fallback = "") String by,
            @InQuery(value = BY_PROJECT, fallback = "false") Boolean byProject) {}

    /**
     * @param forecast null if the month has ended
     * @param project to which the bill is narrowed
     */
    public record Bill(
            String month, boolean estimate, String asOf, String currency, String scope, @Omittable String by, BigDecimal total,
            @Omittable BigDecimal forecast, List<BillGroup> groups, @Omittable String project) {}

    /** The name is empty for those that lack the tag. */
    public record BillGroup(String name, BigDecimal total, @Omittable BigDecimal forecast, List<BillLine> lines) {}

    /**
     * {@code amount = quantity * price / per}, rounded half up to the currency's smallest unit.
     *
     * @param project that had the owner then, such as {@code shop} or {@code shop (removed)}; null for the default project
     */
    public record BillLine(
            String owner, String item, String from, BigDecimal quantity, String unit, BigDecimal price, long per,
            BigDecimal amount, @Omittable String project) {}

    public record ShowPrices(@InQuery("Today if it is not given") String on) {}

    public record SetPrices(@InQuery("Today if it is not given") String from, @InBody Sheet sheet) {}

    /** @param sheet the text of a price sheet */
    public record Sheet(String sheet) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Sheet read(JsonNode body) {
            return new Sheet(Objects.requireNonNullElse(BodyFields.text(body, "sheet"), ""));
        }
    }

    public record RemovePrices(@InPath String from) {}

    /**
     * @param from the key of the sheet that applies on the day of the request
     * @param sheets their texts, by the first day on which they apply
     */
    public record Prices(String from, Map<String, String> sheets) {}

    public record ShowTags(@InQuery("Such as account/shop or deployment/web") String owner) {}

    public record SetTags(@InQuery("Such as account/shop or deployment/web") String owner, @InBody TagChanges changes) {}

    /** @param tags each {@code key=value}; an empty value removes the tag */
    public record TagChanges(List<String> tags) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static TagChanges read(JsonNode body) {
            return new TagChanges(Objects.requireNonNullElse(BodyFields.texts(body, "tags"), List.of()));
        }
    }

    /** @param tags by owner and key */
    public record Tags(Map<String, Map<String, String>> tags) {}
}
