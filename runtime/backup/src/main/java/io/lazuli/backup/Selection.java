package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.RestoreRequest.ItemName;
import io.lazuli.backup.pack.Catalog;
import java.util.LinkedHashMap;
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

    /** Fails if a single item is not there, or is in several accounts. */
    Selection(Catalog catalog, Manifests.Found generation, RestoreRequest request) {
        this.catalog = catalog;
        this.generation = generation;
        this.askedAccounts = new TreeSet<>(request.accounts());
        request.items().forEach(name -> named.put(normalize(name.kind(), name.name()), new TreeSet<>()));
        for (ItemKind kind : named.keySet().stream().map(ItemName::kind).collect(Collectors.toSet())) {
            forEach(kind, stored -> Optional.ofNullable(named.get(normalize(kind, stored.item().name())))
                    .ifPresent(accounts -> accounts.add(stored.item().account())));
        }
        request.items().forEach(this::requireOne);
    }

    /** Always in the same order. */
    void forEach(ItemKind kind, Consumer<StoredItem> consumer) {
        if (!includes(kind)) {
            return;
        }
        for (String list : generation.manifest().listsOf(kind)) {
            Pieces.forEachLine(catalog, list, line -> {
                StoredItem stored = StoredItem.of(line.json());
                if (includes(stored.item())) {
                    consumer.accept(stored);
                }
            });
        }
    }

    boolean isOfSingleItems() {
        return !named.isEmpty();
    }

    /** The same for requests that ask for the same. */
    String identity() {
        return askedAccounts + " " + named.keySet().stream().map(name -> name.kind() + "/" + name.name()).sorted().toList();
    }

    private boolean includes(ItemKind kind) {
        if (named.isEmpty()) {
            return kind.hasAccount() || askedAccounts.isEmpty();
        }
        return kind.equals(ItemKind.ACCOUNT) || kind.equals(ItemKind.HUB)
                || named.keySet().stream().anyMatch(name -> name.kind().equals(kind));
    }

    private boolean includes(Item item) {
        if (named.containsKey(new ItemName(ItemKind.DEPLOYMENT, StoredItem.deploymentOf(item)))) {
            return true;
        }
        if (item.kind().hasAccount() && !askedAccounts.isEmpty() && !askedAccounts.contains(item.account())) {
            return false;
        }
        return named.isEmpty() || named.containsKey(normalize(item.kind(), item.name()))
                || (item.kind().equals(ItemKind.ACCOUNT) && accountsOfNamed.contains(item.account()));
    }

    private void requireOne(ItemName name) {
        Set<String> accounts = named.get(normalize(name.kind(), name.name()));
        String what = StoredItem.describe(name.kind(), "'" + name.name() + "'");
        if (accounts.isEmpty()) {
            String where = name.kind().hasAccount() && !askedAccounts.isEmpty() ? " in " + Examples.of(askedAccounts) : "";
            throw new BackupException(Reason.FAILED, "generation " + generation.id() + " of " + generation.manifest().to()
                    + " holds no " + what + where + "; if it was deleted before, name an earlier time");
        }
        if (accounts.size() > 1) {
            throw new BackupException(Reason.FAILED, "there is a " + what + " in " + Examples.of(accounts)
                    + ": name one account");
        }
        accountsOfNamed.addAll(accounts);
    }

    private static ItemName normalize(ItemKind kind, String name) {
        return new ItemName(kind,
                kind.equals(ItemKind.TABLE) || kind.equals(ItemKind.HUB) ? name.toLowerCase(Locale.ROOT) : name);
    }
}
