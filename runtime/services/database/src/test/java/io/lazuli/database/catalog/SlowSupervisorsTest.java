package io.lazuli.database.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Supervisors;
import io.lazuli.service.databases.DatabaseUsers;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The catalog with a supervisor that lags, and one that does not answer. */
class SlowSupervisorsTest implements Documents {

    private String text = Catalog.EMPTY.added(CatalogTest.entry("slow", "shop", Life.LIVE))
            .added(CatalogTest.entry("silent", "mail", Life.LIVE)).text();
    private long appliedSerial = 1;

    private final Supervisors supervisors = (Supervisors) Proxy.newProxyInstance(Supervisors.class.getClassLoader(),
            new Class<?>[] {Supervisors.class}, (proxy, method, arguments) -> answer((Definition) arguments[0]));
    private final StoredCatalog catalog = new StoredCatalog(this, () -> true, () -> supervisors);
    private final PasswordRotation rotation = new PasswordRotation(catalog, new Passwords(Keyring.NONE));

    @Test
    void oneThatDoesNotAnswerHidesNoOther() {
        assertEquals(Set.of("slow"), catalog.statuses(catalog.read().entries()).keySet());
    }

    @Test
    void aRollThatTheServersHaveNotTakenIsFinishedByTheNextRequest() {
        assertTrue(assertThrows(DatabaseException.class, () -> roll("slow")).isTemporary());
        CatalogEntry begun = catalog.read().get("slow");
        assertEquals("a", begun.passwords().get(begun.passwordsOf("").activeIndex()));
        appliedSerial = begun.rollSerial();
        assertEquals(begun.withPasswords("", new LoginPasswords(2, begun.passwords(), 0)), roll("slow"));
    }

    @Test
    void aRefusedRollEndsNoPassword() {
        appliedSerial = Long.MAX_VALUE;
        DatabaseUsers.User user = new DatabaseUsers.User("cart", 1);
        roll("slow", user);
        Catalog before = catalog.read();
        assertTrue(assertThrows(DatabaseException.class, () -> roll("slow", user)).getMessage().contains("cart"));
        assertThrows(DatabaseException.class, () -> roll("silent"));
        assertEquals(before, catalog.read());
    }

    private CatalogEntry roll(String id, DatabaseUsers.User... users) {
        return rotation.roll(catalog.read().get(id), "", List.of(users), Duration.ZERO);
    }

    private CompletionStage<DatabaseStatus> answer(Definition definition) {
        return definition.id().equals("silent") ? CompletableFuture.failedStage(new DatabaseException(Reason.BUSY, "no answer"))
                : CompletableFuture.completedStage(new DatabaseStatus(definition.id(), DatabaseStatus.Health.READY,
                        appliedSerial, 1, "", 0, 1, DiskPressure.AMPLE, List.of(), List.of()));
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(Optional.of(text));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        text = change.apply(Optional.of(text));
        return CompletableFuture.completedStage(text);
    }
}
