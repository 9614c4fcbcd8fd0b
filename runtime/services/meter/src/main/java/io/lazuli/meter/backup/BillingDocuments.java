package io.lazuli.meter.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.price.PriceSheet;
import io.lazuli.meter.price.PriceVersions;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.storage.store.RowStore;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The billing's documents as an item: its properties hold them in their stored JSON, and its secrets the webhooks by budget. Of
 * a closed month they hold the names of the parts, which are entries. All methods block.
 */
record BillingDocuments(StoredDocuments documents) {

    static final String NAME = "billing";

    private static final Logger LOG = LoggerFactory.getLogger(BillingDocuments.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PRICES = "prices";
    private static final String TAGS = "tags";
    private static final String BUDGETS = "budgets";
    private static final String CHARGES = "charges/";
    private static final String CLOSED_MONTHS = "closedMonths";
    private static final String WEBHOOK = "webhook";
    private static final Pattern PART = Pattern.compile(CHARGES + "[0-9]{4}-[0-9]{2}/[0-9a-f-]{36}");

    BillingDocuments(RowStore store) {
        this(new StoredDocuments(store, Thread::startVirtualThread));
    }

    Item item() {
        ObjectNode properties = JSON.createObjectNode();
        ObjectNode secrets = JSON.createObjectNode();
        Stream.of(PRICES, TAGS, BUDGETS).forEach(name -> read(name).ifPresent(text -> properties.set(name, parse(text))));
        ArrayNode withWebhook = properties.putArray("budgetsWithWebhook");
        properties.path(BUDGETS).path(BUDGETS).properties().forEach(entry -> {
            ObjectNode budget = entry.getValue().withObjectProperty("budget");
            if (!budget.path(WEBHOOK).asText().isEmpty()) {
                withWebhook.add(entry.getKey());
                secrets.set(entry.getKey(), budget.replace(WEBHOOK, budget.textNode("")));
            }
        });
        ObjectNode months = properties.putObject(CLOSED_MONTHS);
        documents.names(CHARGES).stream().filter(name -> !isPart(name)).forEach(name ->
                read(name).orElseThrow().lines().forEach(months.putArray(name.substring(CHARGES.length()))::add));
        return new Item(ItemKind.BILLING, "", NAME, properties, secrets, "");
    }

    /** The parts of closed months' charges, in order. */
    List<String> parts() {
        return documents.names(CHARGES).stream().filter(BillingDocuments::isPart).toList();
    }

    static boolean namesProjects(Item item) {
        return item.properties().path(BUDGETS).path(BUDGETS).valueStream().map(entry -> entry.path("budget"))
                .anyMatch(budget -> budget.has("project") || new Scope(budget.path("scope").asText()).project().isPresent());
    }

    static boolean namesDatabases(Item item) {
        return item.properties().path(BUDGETS).findValuesAsText("scope").stream().anyMatch(BillingDocuments::isDatabase)
                || item.properties().path(PRICES).path("sheets").valueStream()
                        .anyMatch(sheet -> PriceSheet.parse(sheet.asText()).namesDatabases());
    }

    static boolean namesPorts(Item item) {
        return item.properties().path(PRICES).path("sheets").valueStream()
                .anyMatch(sheet -> PriceSheet.parse(sheet.asText()).namesPorts());
    }

    static boolean namesImages(Item item) {
        return item.properties().path(PRICES).path("sheets").valueStream()
                .anyMatch(sheet -> PriceSheet.parse(sheet.asText()).namesImages());
    }

    static boolean namesVolumes(Item item) {
        return item.properties().path(PRICES).path("sheets").valueStream()
                .anyMatch(sheet -> PriceSheet.parse(sheet.asText()).namesVolumes());
    }

    static boolean isDatabase(String owner) {
        return owner.startsWith("database/");
    }

    static boolean isPart(String name) {
        return PART.matcher(name).matches();
    }

    Optional<String> read(String name) {
        return Blocking.await(documents.read(name));
    }

    void put(String name, String text) {
        Blocking.await(documents.update(name, present -> text));
    }

    /** Whether a person has set anything, or a month was closed. Only the default price sheet begins in 1970. */
    boolean hasAny() {
        JsonNode present = item().properties();
        return present.path(PRICES).path("sheets").size() > 1 || !present.path(TAGS).path("owners").isEmpty()
                || !present.path(BUDGETS).path(BUDGETS).isEmpty() || !present.path(CLOSED_MONTHS).isEmpty();
    }

    /** Their parts have to be there. Months that the item lacks stay. */
    void putClosedMonths(Item item) {
        item.properties().path(CLOSED_MONTHS).properties().forEach(month -> {
            List<String> parts = new ArrayList<>();
            month.getValue().forEach(part -> parts.add(part.asText()));
            put(CHARGES + YearMonth.parse(month.getKey()), String.join("\n", parts));
        });
    }

    void putSettings(Item item) {
        JsonNode wanted = item.properties();
        put(PRICES, wanted.has(PRICES) ? wanted.get(PRICES).toString() : MeterJson.write(PriceVersions.initial()));
        put(TAGS, wanted.has(TAGS) ? wanted.get(TAGS).toString() : "{\"owners\":{}}");
        Blocking.await(documents.update(BUDGETS, present -> budgets(item, parse(present.orElse("{}"))).toString()));
        if (item.secrets().isEmpty() && !wanted.path("budgetsWithWebhook").isEmpty()) {
            LOG.warn("the webhooks of the budgets {} were not in the backup", wanted.get("budgetsWithWebhook"));
        }
    }

    /** Keeps the counts of deployments that a budget has stopped here, and webhooks that the backup has left out. */
    private static ObjectNode budgets(Item item, JsonNode present) {
        ObjectNode book = item.properties().path(BUDGETS) instanceof ObjectNode saved
                ? saved.deepCopy() : JSON.createObjectNode();
        ObjectNode budgets = book.withObjectProperty(BUDGETS);
        ObjectNode stopped = book.withObjectProperty("stopped");
        present.path("stopped").properties()
                .forEach(deployment -> stopped.putIfAbsent(deployment.getKey(), deployment.getValue()));
        for (JsonNode name : item.properties().path("budgetsWithWebhook")) {
            String kept = present.path(BUDGETS).path(name.asText()).path("budget").path(WEBHOOK).asText();
            budgets.required(name.asText()).withObjectProperty("budget")
                    .put(WEBHOOK, item.secrets().path(name.asText()).asText(kept));
        }
        return book;
    }

    private static JsonNode parse(String text) {
        return UncheckedIo.get(() -> JSON.readTree(text));
    }
}
