package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntityConfTest {

    sealed interface Command {}

    record Add() implements Command {}

    abstract static class Cart implements EntityRole<Command> {
        @Override
        public abstract Behavior<Command> behavior(EntityContext<Command> context);
    }

    @Test
    void onlyARoleWithCommandsForHttpGetsARoute() throws InvalidPackageException {
        assertEquals(List.of(Route.parse("/cart")), checked("kind = entity, http = [Add]").routes());
        assertFalse(checked("kind = entity").servesHttp(RoleKind.ENTITY));
    }

    @Test
    void writesArePipelinedOnlyOnRequest() throws InvalidPackageException {
        assertFalse(checked("kind = entity").entity().pipelined());
        assertTrue(checked("kind = entity, writes = pipelined").entity().pipelined());
    }

    @Test
    void anEntityRoleMayHaveAHeartbeat() throws InvalidPackageException {
        assertEquals(5_000, checked("kind = entity, heartbeat = 5 s").heartbeatTimeoutMillis());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind = entity, http = [add]     | has no command 'add'; it has [Add]
            kind = entity, state = Get      | has no command 'Get'
            kind = entity, max-live = 0     | max-live
            kind = entity, concurrency = 2  | an actor or entity with a
            kind = entity, writes = fast    | one of one-by-one, pipelined, not 'fast'
            kind = actor, writes = pipelined | is only for kind = entity
            kind = actor, http = [Add]      | is only for kind = entity
            """)
    void aMistakeIsRefusedWhenDeploying(String keys, String cause) {
        String message = assertThrows(InvalidPackageException.class, () -> checked(keys)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static RoleOptions checked(String keys) throws InvalidPackageException {
        RoleManifest role =
                new PackageDescription("roles.cart { " + keys + " }", Optional.of("Cart"), false).manifest().roles().getFirst();
        RoleClassCheck.checkCommands(role, Cart.class);
        return role.options();
    }
}
