package io.lazuli.api.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ItemKindTest {

    private static final ItemKind HUB = ItemKind.of("ACCOUNT_HUB");
    private static final ItemKind CACHE = ItemKind.of("CACHE");

    @Test
    void newKindsAreRestoredAfterThoseThatAreBuiltIn() {
        assertEquals(List.of(ItemKind.ACCOUNT, ItemKind.QUEUE, ItemKind.BILLING, HUB, CACHE),
                Stream.of(CACHE, ItemKind.BILLING, HUB, ItemKind.QUEUE, ItemKind.ACCOUNT).sorted().toList());
    }

    @Test
    void theNameSaysWhetherItemsLieInAccounts() {
        assertEquals(List.of(ItemKind.ACCOUNT, ItemKind.QUEUE, ItemKind.TABLE, ItemKind.CONTAINER, HUB),
                Stream.concat(ItemKind.BUILT_IN.stream(), Stream.of(HUB, CACHE)).filter(ItemKind::hasAccount).toList());
    }

    @Test
    void aCheckpointNamesItsKindsOnlyIfItHasNewOnes() {
        Checkpoint.Info usual = new Checkpoint.Info("cloud", Instant.EPOCH, Instant.EPOCH, List.of());
        Checkpoint.Info more = new Checkpoint.Info("cloud", Instant.EPOCH, Instant.EPOCH, List.of(), List.of(HUB));
        assertFalse(TransferJson.toJson(usual).has("kinds"));
        assertEquals(List.of(usual, more), Stream.of(usual, more).map(TransferJson::toJson).map(TransferJson::info).toList());
    }
}
