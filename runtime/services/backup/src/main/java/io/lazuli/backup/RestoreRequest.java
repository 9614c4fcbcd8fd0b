package io.lazuli.backup;

import io.lazuli.api.backup.ItemKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Without {@code generation} the newest one is taken that holds the accounts; without accounts, the newest of a whole cloud if
 * there is one. Without {@code accounts} and {@code items} all of it is restored.
 *
 * @param generation an id
 * @param cloud needed if the destination has generations of several clouds
 * @param at only generations whose interval ended at or before this time
 * @param accounts only these, without deployments and billing
 * @param as a new name for the only account or database. It gets new keys or passwords
 * @param items only these. A queue, table or container is looked for in {@code accounts}; its name must be of one account
 * @param except what is left out, each as {@code KIND:NAME} with its name in the backup, such as {@code table:shop/orders}
 * @param partial keeps what can be loaded of the only database, which must get a new name
 * @param withoutSecrets leaves encrypted keys and secrets out, so that no passphrase is needed
 * @param rateBytesPerSecond bounds what is sent to the cloud; 0 for no bound
 */
public record RestoreRequest(Optional<String> generation, Optional<String> cloud, Optional<Instant> at, List<String> accounts,
        Optional<String> as, List<ItemName> items, List<String> except, boolean replace, boolean partial,
        Optional<String> passphrase, boolean withoutSecrets, long rateBytesPerSecond) {

    /** A project stands for all that it owns. Archives go by the name of their database. */
    public record ItemName(ItemKind kind, String name) {}

    public RestoreRequest {
        accounts = accounts.stream().distinct().sorted().toList();
        items = List.copyOf(items);
        except = List.copyOf(except);
    }

    /** The name of the database, if it or its archives are all that is asked for. */
    Optional<String> onlyDatabase() {
        return items.stream().map(ItemName::name).findFirst().filter(name -> accounts.isEmpty()
                && items.stream().allMatch(item -> item.kind().isOfDatabase() && item.name().equals(name)));
    }

    @Override
    public String toString() {
        return "RestoreRequest" + accounts + items;
    }
}
