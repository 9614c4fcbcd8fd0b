package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.RestoreRequest.ItemName;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The project team has the account wiki, the deployment site and two secrets. */
class ProjectRestoreTest extends RepositoryFixture {

    private final RestoreOptions restoreOptions = new RestoreOptions();

    @BeforeEach
    void backUp() {
        put(ItemKind.PROJECT, "", "team").put(Item.ACCOUNT, "wiki");
        put(ItemKind.ACCOUNT, "wiki", "wiki").put(Item.PROJECT, "team");
        put(ItemKind.SECRET, "", "team/used").put(Item.PROJECT, "team");
        put(ItemKind.SECRET, "", "team/spare").put(Item.PROJECT, "team");
        put(ItemKind.DEPLOYMENT, "", "site").put(Item.PROJECT, "team").putArray(Item.SECRETS).add("used");
        put(ItemKind.AUDIT, "", "log");
        backup();
    }

    @Test
    void aDeploymentFollowsWhatItNeedsAndReplacesNoneOfIt() {
        MemoryCloud target = empty();
        List<String> finished = new CopyOnWriteArrayList<>();
        target.before = call -> finished.addAll(call.startsWith("finish ") ? List.of(call.substring(7)) : List.of());
        restoreOptions.items = List.of(new ItemName(ItemKind.DEPLOYMENT, "site"));

        restoreOptions.into(target);
        assertEquals(List.of("team", "wiki", "team/used", "site"), finished);

        restoreOptions.replace = true;
        assertEquals(Set.of(ItemKind.DEPLOYMENT), restoreOptions.into(target).restored().keySet());
    }

    @Test
    void theSecretsOfATemplateAreReplacedWithTheirDeploymentAndAfterIt() {
        put(ItemKind.SECRET, "", "team/site.template.KEY").put(Item.PROJECT, "team");
        put(ItemKind.DEPLOYMENT, "", "site").put(Item.PROJECT, "team").putArray(Item.SECRETS).add("used")
                .add("site.template.KEY");
        backup();
        MemoryCloud target = empty();
        restoreOptions.items = List.of(new ItemName(ItemKind.DEPLOYMENT, "site"));
        restoreOptions.into(target);
        List<String> finished = new CopyOnWriteArrayList<>();
        target.before = call -> finished.addAll(call.startsWith("finish ") ? List.of(call.substring(7)) : List.of());
        restoreOptions.replace = true;

        restoreOptions.into(target);

        assertEquals(List.of("site", "team/site.template.KEY"), finished);
    }

    @Test
    void anAccountBringsItsProject() {
        restoreOptions.accounts = List.of("wiki");

        assertEquals(Set.of("PROJECT//team", "ACCOUNT/wiki/wiki", "QUEUE/wiki/jobs"), restoreOptions.data().keySet());
    }

    @Test
    void aProjectIsRestoredOrLeftOutWithAllThatItOwns() {
        restoreOptions.items = List.of(new ItemName(ItemKind.PROJECT, "team"));
        assertEquals(Set.of("PROJECT//team", "ACCOUNT/wiki/wiki", "QUEUE/wiki/jobs", "SECRET//team/used", "SECRET//team/spare",
                "DEPLOYMENT//site"), restoreOptions.data().keySet());

        restoreOptions.items = List.of();
        restoreOptions.except = List.of("project:team", "audit");
        assertEquals(Set.of("ACCOUNT/shop/shop", "QUEUE/shop/jobs", "TABLE/shop/Orders", "CONTAINER/shop/photos",
                "DEPLOYMENT//web", "BILLING//usage"), restoreOptions.data().keySet());
    }

    @Test
    void aProjectThatExistsIsNoObstacle() {
        MemoryCloud target = empty();
        target.put(ItemKind.PROJECT, "", "team", List.of());
        String before = target.data().get("PROJECT//team");

        restoreOptions.into(target);

        assertEquals(cloud.data().keySet(), target.data().keySet());
        assertEquals(before, target.data().get("PROJECT//team"));
    }

    private ObjectNode put(ItemKind kind, String account, String name) {
        cloud.put(kind, account, name, List.of());
        return cloud.items.get(kind + "/" + account + "/" + name).item().properties();
    }
}
