package io.lazuli.vault.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.vault.secrets.SecretIndex.Version;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One item for each secret, named {@code PROJECT/NAME}. The values are opened and go into the item's secrets, so a restore needs
 * the backup's passphrase and not the master key.
 */
record SecretTransfer(SecretWriter writer, Predicate<String> projectExists, Clock clock) implements PropertiesTransfer {

    private static final int PAGE_SECRETS = 4;

    @Override
    public boolean isInUse(FrozenRows rows) {
        SecretRows frozen = frozen(rows).rows();
        return frozen.projects().stream().anyMatch(project -> !Blocking.await(frozen.index(project)).names().isEmpty());
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        SecretWriter frozen = frozen(rows);
        String lastProject = cursor.isEmpty() ? "" : projectOf(cursor);
        for (String project : frozen.rows().projects().stream().filter(any -> any.compareTo(lastProject) >= 0).toList()) {
            SecretIndex index = Blocking.await(frozen.rows().index(project));
            List<Item> items = index.names().stream()
                    .filter(name -> !project.equals(lastProject) || name.compareTo(nameOf(cursor)) > 0).limit(PAGE_SECRETS)
                    .map(name -> item(frozen, project, name, index.entry(name))).toList();
            if (!items.isEmpty()) {
                return new Page<>(items, items.getLast().name());
            }
        }
        return Page.last(List.of());
    }

    private static Item item(SecretWriter frozen, String project, String name, SecretIndex.Entry entry) {
        ObjectNode properties = TransferJson.object().put(Item.PROJECT, project).put("lastVersion", entry.lastNumber());
        ArrayNode versions = properties.putArray("versions");
        ObjectNode values = TransferJson.object();
        for (Version version : entry.versions()) {
            versions.addObject().put("version", version.number()).put("at", Instant.ofEpochMilli(version.atMillis()).toString());
            frozen.readable(project, name, version.number())
                    .ifPresent(value -> values.put(Integer.toString(version.number()), value));
        }
        return new Item(ItemKind.SECRET, "", project + "/" + name, properties, values, "");
    }

    private SecretWriter frozen(FrozenRows rows) {
        return new SecretWriter(new SecretRows(rows.store(), writer.rows().keyring(), writer.rows().executor()));
    }

    /** A secret without a value is not in the way. */
    @Override
    public boolean exists(Item item) {
        return Blocking.await(writer.rows().newest(projectOf(item.name()), nameOf(item.name()))).isPresent();
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        String project = projectOf(item.name());
        if (!projectExists.test(project)) {
            throw new BackupException(BackupException.Reason.FAILED, "there is no project '" + project + "'; restore it first");
        }
        try {
            writer.restore(project, SecretApi.checkedName(nameOf(item.name())), item.properties().required("lastVersion").asInt(),
                    values(item), clock.epochMillis());
        } catch (ApiException e) {
            throw new BackupException(
                    e.status() == 503 ? BackupException.Reason.BUSY : BackupException.Reason.FAILED, e.getMessage(), e);
        }
    }

    /** None if the secrets were left out. */
    private static NavigableMap<Version, String> values(Item item) {
        NavigableMap<Version, String> values = new TreeMap<>(Comparator.comparingInt(Version::number));
        for (JsonNode version : item.properties().required("versions")) {
            JsonNode number = version.required("version");
            if (item.secrets().has(number.asText())) {
                values.put(new Version(number.asInt(), Instant.parse(version.required("at").asText()).toEpochMilli(), false),
                        SecretApi.checkedValue(item.secrets().get(number.asText()).asText()));
            }
        }
        return values;
    }

    private static String projectOf(String item) {
        return item.substring(0, item.indexOf('/'));
    }

    private static String nameOf(String item) {
        return item.substring(item.indexOf('/') + 1);
    }
}
