package io.lazuli.backup;

import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.backup.RestoreRequest.ItemName;
import io.lazuli.backup.pack.Catalog;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The items of a generation that a restore asks for. They are read from the destination each time, so their number has no bound.
 */
final class Selection {

    private final Catalog catalog;
    private final Manifests.Found generation;
    private final Set<String> askedAccounts;
    /** The accounts in which each name was found. Empty unless single items are asked for. */
    private final Map<ItemName, Set<String>> named = new LinkedHashMap<>();
    private final Set<String> accountsOfNamed = new TreeSet<>();
    private final Set<String> askedProjects = new TreeSet<>();
    private final Set<String> accountsOfProjects = new TreeSet<>();
    /** The projects, accounts, secrets, databases and rules without which those that are asked for would not work. */
    private final Set<ItemName> needed = new HashSet<>();
    /** Those among them that a template has generated for one of the deployments. */
    private final Set<ItemName> templateSecrets = new HashSet<>();

    /** Fails if a single item is not there, or is in several accounts. */
    Selection(Catalog catalog, Manifests.Found generation, RestoreRequest request) {
        this.catalog = catalog;
        this.generation = generation;
        this.askedAccounts = new TreeSet<>(request.accounts());
        List<ItemName> singles = request.items().stream().filter(name -> !name.kind().equals(ItemKind.PROJECT)).toList();
        request.items().stream().filter(name -> !singles.contains(name)).forEach(name -> askedProjects.add(name.name()));
        singles.forEach(name -> named.put(normalize(name.kind(), name.name()), new TreeSet<>()));
        for (ItemKind kind : named.keySet().stream().map(ItemName::kind).collect(Collectors.toSet())) {
            forEach(kind, stored -> Optional.ofNullable(named.get(nameOf(stored.item())))
                    .ifPresent(accounts -> accounts.add(stored.item().account())));
        }
        singles.forEach(this::requireOne);
        if (!askedProjects.isEmpty()) {
            findAccountsOfProjects();
            findNetworkRules(askedProjects);
        } else if (!named.isEmpty() || !askedAccounts.isEmpty()) {
            findNeeded();
        }
    }

    /** Always in the same order. */
    void forEach(ItemKind kind, Consumer<StoredItem> consumer) {
        if (includes(kind) || needed.stream().anyMatch(name -> name.kind().equals(kind))) {
            forAll(kind, stored -> {
                if ((includes(kind) && includes(stored.item())) || isNeeded(stored.item())) {
                    consumer.accept(stored);
                }
            });
        }
    }

    /** Whether the item only comes along with others. Such a one is never in the way. */
    boolean comesAlong(Item item) {
        if (item.kind().equals(ItemKind.ARCHIVE)) {
            return named.isEmpty();
        }
        return isNeeded(item) || (item.kind().equals(ItemKind.ACCOUNT) && !named.isEmpty());
    }

    /** The volumes of a restored deployment open only with the passwords that its template had generated for them. */
    boolean isTemplateSecret(Item item) {
        return templateSecrets.contains(new ItemName(item.kind(), item.name()));
    }

    /** The same for requests that ask for the same. */
    String identity() {
        return askedAccounts + " " + named.keySet().stream().map(name -> name.kind() + "/" + name.name()).sorted().toList()
                + (askedProjects.isEmpty() ? "" : " " + askedProjects);
    }

    private void forAll(ItemKind kind, Consumer<StoredItem> consumer) {
        for (String list : generation.manifest().listsOf(kind)) {
            Pieces.forEachLine(catalog, list, line -> consumer.accept(StoredItem.of(line.json())));
        }
    }

    private void findAccountsOfProjects() {
        if (!named.isEmpty() || !askedAccounts.isEmpty()) {
            throw new BackupException(Reason.FAILED, "name either a project or single accounts and items, not both");
        }
        forAll(ItemKind.ACCOUNT, stored -> {
            if (askedProjects.contains(StoredItem.projectOf(stored.item()))) {
                accountsOfProjects.add(stored.item().name());
            }
        });
    }

    private void findNeeded() {
        Set<ItemName> found = new HashSet<>();
        Set<String> projectsWithCode = new HashSet<>();
        for (ItemKind kind : List.of(ItemKind.ACCOUNT, ItemKind.DATABASE, ItemKind.ARCHIVE)) {
            forEach(kind, stored -> found.add(new ItemName(ItemKind.PROJECT, StoredItem.projectOf(stored.item()))));
        }
        forEach(ItemKind.DEPLOYMENT, stored -> {
            String project = StoredItem.projectOf(stored.item());
            projectsWithCode.add(project);
            found.add(new ItemName(ItemKind.PROJECT, project));
            stored.item().properties().path(Item.SECRETS).forEach(secret -> {
                ItemName name = new ItemName(ItemKind.SECRET, project + "/" + secret.asText());
                found.add(name);
                if (secret.asText().startsWith(SecretApi.prefixOfTemplate(stored.item().name()))
                        || secret.asText().startsWith(SecretApi.prefixOfRecipe(stored.item().name()))) {
                    templateSecrets.add(name);
                }
            });
            stored.item().properties().path(Item.DATABASES)
                    .forEach(database -> found.add(new ItemName(ItemKind.DATABASE, database.asText())));
        });
        // A database that is asked for by its name may be replaced.
        found.removeIf(name -> name.kind().equals(ItemKind.DATABASE) && named.containsKey(name));
        // Every cloud has the default project.
        found.remove(new ItemName(ItemKind.PROJECT, Resource.DEFAULT_PROJECT));
        forAll(ItemKind.PROJECT, stored -> {
            if (projectsWithCode.contains(stored.item().name())) {
                found.add(new ItemName(ItemKind.ACCOUNT, stored.item().properties().path(Item.ACCOUNT).asText()));
            }
        });
        if (!askedAccounts.isEmpty()) {
            // With a new name for the one account, a second account would get that name too.
            found.removeIf(name -> name.kind().equals(ItemKind.ACCOUNT));
        }
        needed.addAll(found);
        findNetworkRules(projectsWithCode);
    }

    /** Code with its own network relies on the cloud's closed list and public ports. */
    private void findNetworkRules(Set<String> projects) {
        Set<String> ruled = new HashSet<>();
        forEach(ItemKind.DEPLOYMENT, stored -> {
            if (stored.item().properties().has(Item.HAS_IMAGE)) {
                ruled.add(StoredItem.projectOf(stored.item()));
            }
        });
        forAll(ItemKind.PROJECT, stored -> {
            Item project = stored.item();
            if (projects.contains(project.name()) && project.properties().at("/network/on").asBoolean()) {
                ruled.add(project.name());
            } else if (askedProjects.isEmpty() && ruled.contains(project.name()) && project.properties().has("network")) {
                // Also the default project, because it has limits for these images.
                needed.add(nameOf(project));
            }
        });
        if (!ruled.isEmpty()) {
            forAll(ItemKind.NETWORK, rules -> needed.add(nameOf(rules.item())));
        }
    }

    private boolean isNeeded(Item item) {
        return needed.contains(new ItemName(item.kind(), item.name()));
    }

    private boolean includes(ItemKind kind) {
        if (named.isEmpty()) {
            return kind.hasAccount() || askedAccounts.isEmpty();
        }
        return kind.equals(ItemKind.ACCOUNT) || kind.equals(ItemKind.HUB) || kind.equals(ItemKind.VOLUME)
                || named.keySet().stream().map(ItemName::kind).anyMatch(asked -> asked.equals(kind)
                        || (asked.equals(ItemKind.DATABASE) && kind.equals(ItemKind.REPORTS)));
    }

    private boolean includes(Item item) {
        if (named.isEmpty() && askedAccounts.isEmpty() && !askedProjects.isEmpty()) {
            return askedProjects.contains(StoredItem.projectOf(item)) || accountsOfProjects.contains(item.account());
        }
        if (named.containsKey(new ItemName(ItemKind.DEPLOYMENT, StoredItem.deploymentOf(item)))) {
            return true;
        }
        if (item.kind().hasAccount() && !askedAccounts.isEmpty() && !askedAccounts.contains(item.account())) {
            return false;
        }
        return named.isEmpty() || named.containsKey(nameOf(item))
                || (item.kind().equals(ItemKind.REPORTS) && named.containsKey(new ItemName(ItemKind.DATABASE, item.name())))
                || (item.kind().equals(ItemKind.ACCOUNT) && accountsOfNamed.contains(item.account()));
    }

    private void requireOne(ItemName name) {
        Set<String> accounts = named.get(normalize(name.kind(), name.name()));
        String what = StoredItem.describe(name.kind(), "'" + name.name() + "'");
        if (accounts.isEmpty()) {
            String where = name.kind().hasAccount() && !askedAccounts.isEmpty() ? " in " + Examples.of(askedAccounts) : "";
            String other = name.kind().equals(ItemKind.DATABASE) && hasArchiveOf(name.name())
                    ? ", or restore its archive with --archive " + name.name() : "";
            throw new BackupException(Reason.FAILED, "generation " + generation.id() + " of " + generation.manifest().to()
                    + " holds no " + what + where + "; if it was deleted before, name an earlier time" + other);
        }
        if (accounts.size() > 1) {
            throw new BackupException(Reason.FAILED, "there is a " + what + " in " + Examples.of(accounts)
                    + ": name one account");
        }
        accountsOfNamed.addAll(accounts);
    }

    private static ItemName nameOf(Item item) {
        return normalize(item.kind(), item.kind().equals(ItemKind.ARCHIVE) ? item.archivedDatabase() : item.name());
    }

    private boolean hasArchiveOf(String database) {
        Set<String> archived = new HashSet<>();
        forAll(ItemKind.ARCHIVE, stored -> archived.add(stored.item().archivedDatabase()));
        return archived.contains(database);
    }

    private static ItemName normalize(ItemKind kind, String name) {
        return new ItemName(kind,
                kind.equals(ItemKind.TABLE) || kind.equals(ItemKind.HUB) ? name.toLowerCase(Locale.ROOT) : name);
    }
}
