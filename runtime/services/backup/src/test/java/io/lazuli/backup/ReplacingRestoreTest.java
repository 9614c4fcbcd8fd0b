package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.backup.remote.Connection;
import io.lazuli.backup.remote.RemoteCloud;
import io.lazuli.backup.remote.TransferServer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore over a cloud that has other data under all names, through the calls of the management API. */
class ReplacingRestoreTest extends RepositoryFixture {

    private final RestoreOptions restoreOptions = new RestoreOptions();
    private final MemoryCloud target = filled("later");
    private final Map<String, String> before = target.data();
    private final TransferServer server = new TransferServer(target, target, ticker::nanos);
    private final RemoteCloud remote =
            new RemoteCloud(List.<Connection>of((operation, body, lengthBytes) -> server.serve(operation, body)));

    @BeforeEach
    void backUp() {
        backup();
        restoreOptions.replace = true;
    }

    @Test
    void anItemThatCannotBeReplacedIsFoundBeforeTheFirstChangeAndCanBeLeftOut() {
        target.obstacles.put("photos", "it is held");

        assertRefused("nothing was restored, because of container shop/photos (it is held); to restore the rest, add "
                + "--except container:shop/photos", () -> restoreOptions.into(remote));
        assertEquals(before, target.data());

        restoreOptions.except = List.of("container:shop/photos");
        restoreOptions.into(remote);
        assertRestoredExcept("CONTAINER/shop/photos");
    }

    @Test
    void damageOfTheBackupIsFoundBeforeTheFirstChange() {
        damage(photos().getLast());

        assertRefused("because of container shop/photos (the backup is damaged: ", () -> restoreOptions.into(remote));
        assertEquals(before, target.data());
    }

    @Test
    void aDeploymentIsJudgedByItsPackageBeforeTheFirstChange() {
        target.obstacles.put("web", "its route is taken");

        assertRefused("deployment web (its route is taken)", () -> restoreOptions.into(remote));
        assertEquals(before, target.data());
        assertEquals(Set.of(), target.begun.keySet());
    }

    @Test
    void anAccountIsLeftOutWithAllThatIsInIt() {
        restoreOptions.except = List.of("account:wiki", "table:shop/oRDERS", "billing");

        restoreOptions.into(remote);

        assertRestoredExcept("ACCOUNT/wiki/wiki", "QUEUE/wiki/jobs", "TABLE/shop/Orders", "BILLING//usage");
    }

    @Test
    void aMisspeltExclusionReplacesNothing() {
        restoreOptions.except = List.of("container:photos");

        assertRefused("there is no container:photos to leave out", () -> restoreOptions.into(remote));
        assertEquals(before, target.data());
    }

    @Test
    void aFailureListsWhatWasReplacedAndTheRestGoesOnWithoutItsCause() {
        target.items.remove("QUEUE/wiki/jobs");
        failAt("finish photos", Reason.FAILED);

        String message =
                assertRefused("container shop/photos: no luck; replaced: ", () -> restoreOptions.into(remote)).getMessage();

        assertEquals(Set.of("account shop", "account wiki", "queue shop/jobs", "table shop/Orders"),
                Set.of(message.replaceAll(".*replaced: ([^;]*).*", "$1").split(", ")));
        assertTrue(message.endsWith("shop/Orders; added: queue wiki/jobs"), message);
        restoreOptions.except = List.of("container:shop/photos");
        assertEquals(5, restoreOptions.into(remote).skippedItems());
        assertRestoredExcept("CONTAINER/shop/photos");
    }

    @Test
    void anItemWhoseOutcomeIsUnknownIsNamedAsSuch() {
        failAt("finish Orders", Reason.BUSY);
        assertRefused("; perhaps changed: table shop/Orders", () -> restoreOptions.into(remote));

        failAt("finish web", Reason.FAILED);
        assertRefused(
                "; perhaps changed: deployment web; restored by an earlier run: account shop", () -> restoreOptions.into(remote));
    }

    private void failAt(String failing, Reason reason) {
        target.before = call -> {
            if (call.equals(failing)) {
                throw new BackupException(reason, "no luck");
            }
        };
    }

    private void assertRestoredExcept(String... keys) {
        Map<String, String> expected = cloud.data();
        List.of(keys).forEach(key -> expected.put(key, before.get(key)));
        assertEquals(expected, target.data());
    }
}
