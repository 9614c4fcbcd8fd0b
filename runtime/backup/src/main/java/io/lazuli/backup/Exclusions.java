package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The items that a restore leaves out. An account goes with all that is in it, a deployment with its hub. One thread. */
final class Exclusions {

    private final Set<String> names = new TreeSet<>();
    private final Set<String> unmatched = new TreeSet<>();

    Exclusions(List<String> except) {
        except.forEach(name -> names.add(normalize(name)));
        unmatched.addAll(names);
    }

    /** What leaves this item out, such as {@code table:shop/orders}. */
    static String nameOf(Item item) {
        return item.kind().equals(ItemKind.BILLING) ? "billing" : StoredItem.describe(item).replaceFirst(" ", ":");
    }

    /** @param item as the backup has it */
    boolean leaveOut(Item item) {
        String name = normalize(nameOf(item));
        unmatched.remove(name);
        return names.contains(name) || (item.kind().hasAccount() && names.contains("account:" + item.account()))
                || names.contains("deployment:" + StoredItem.deploymentOf(item));
    }

    /** To be called after all items were asked about. A misspelt name must not let the item be replaced that it meant. */
    void requireAllMatched() {
        if (!unmatched.isEmpty()) {
            throw new BackupException(Reason.FAILED, "there is no " + Examples.of(unmatched) + " to leave out; write "
                    + "account:NAME, queue:ACCOUNT/NAME, table:ACCOUNT/NAME, container:ACCOUNT/NAME, hub:ACCOUNT/NAME, "
                    + "deployment:NAME or billing");
        }
    }

    private static String normalize(String name) {
        return name.startsWith("table:") || name.startsWith("hub:") ? name.toLowerCase(Locale.ROOT) : name;
    }
}
