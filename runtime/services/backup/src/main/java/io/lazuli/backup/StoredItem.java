package io.lazuli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import java.util.List;

/**
 * A line of a generation's list of items.
 *
 * @param item without secrets and location
 * @param encryptedSecrets empty if the item has no secrets, or if they were left out
 * @param entries the SHA-256 of each stretch of its entries
 * @param hasContents whether any entry names a content
 */
record StoredItem(Item item, boolean hasSecrets, String encryptedSecrets, List<String> entries, boolean hasContents,
        Totals totals) {

    static StoredItem of(JsonNode json) {
        return new StoredItem(TransferJson.item(json), json.path("hasSecrets").asBoolean(),
                json.path("encryptedSecrets").asText(""), TransferJson.list(json.path("entries"), JsonNode::asText),
                json.path("hasContents").asBoolean(true),
                new Totals(1, json.path("entryCount").asLong(), json.path("bytes").asLong()));
    }

    ObjectNode toJson() {
        ObjectNode json = TransferJson.toJson(item).put("hasSecrets", hasSecrets);
        if (!encryptedSecrets.isEmpty()) {
            json.put("encryptedSecrets", encryptedSecrets);
        }
        entries.forEach(json.putArray("entries")::add);
        return json.put("hasContents", hasContents).put("entryCount", totals.entries()).put("bytes", totals.bytes());
    }

    /** Unique in a generation, such as {@code TABLE/shop/orders}. */
    static String keyOf(Item item) {
        return item.kind() + "/" + item.account() + "/" + item.name();
    }

    /** The deployment whose state this hub or volume is; empty if there is none. */
    static String deploymentOf(Item item) {
        return List.of(ItemKind.HUB, ItemKind.VOLUME).contains(item.kind())
                ? item.properties().path(Item.DEPLOYMENT).asText() : "";
    }

    /** The project of a project, an account, a secret, a deployment, a volume or what is of a database; otherwise empty. */
    static String projectOf(Item item) {
        if (item.kind().equals(ItemKind.PROJECT)) {
            return item.name();
        }
        return item.kind().isOfDatabase()
                || List.of(ItemKind.ACCOUNT, ItemKind.SECRET, ItemKind.DEPLOYMENT, ItemKind.VOLUME).contains(item.kind())
                ? item.properties().path(Item.PROJECT).asText(Resource.DEFAULT_PROJECT) : "";
    }

    /** For a person, such as {@code table shop/orders}. */
    static String describe(Item item) {
        boolean isInAccount = item.kind().hasAccount() && !item.kind().equals(ItemKind.ACCOUNT);
        return describe(item.kind(), isInAccount ? item.account() + "/" + item.name() : item.name());
    }

    static String describe(ItemKind kind, String name) {
        return kind.word() + " " + name;
    }
}
