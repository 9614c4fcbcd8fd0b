package io.lazuli.storage.workflow.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.SignedHubName;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.LegacyHubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.vertx.grpc.common.GrpcStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Where the connection string of a program leads. The deployment {@code pay} belongs to the project with the account bravo. */
class SignedHubNameGateTest {

    private static final String HOME = "home";
    private static final String HUB = "deployment-pay";
    private static final Map<String, SigningKey> KEYS = Map.of("alpha", key(1), "bravo", key(2));

    private final MemoryRowStore store = new MemoryRowStore();
    private final ManualClock clock = new ManualClock(1_000);
    private final HubDirectory directory = new HubDirectory(store, Runnable::run);
    private final Hubs hubs = new Hubs(
            new Hubs.Needs(null, store, directory, null, null, () -> List.of(0), clock, Runnable::run, Seeds.random()));

    @Test
    void itLeadsToTheAccountWhoseKeyHasSignedItAndToNoOther() {
        for (Gate.Mode mode : Gate.Mode.values()) {
            assertEquals(new HubName("bravo", HUB), hubOf(mode, signedBy("bravo").toUpperCase(Locale.ROOT)));
            assertRefused(GrpcStatus.UNAUTHENTICATED, mode, signedBy("alpha").replace(".alpha.", ".bravo."));
            assertRefused(GrpcStatus.UNAUTHENTICATED, mode, signedBy("bravo").replace(HUB, "deployment-other"));
        }
        assertRefused(GrpcStatus.UNAUTHENTICATED, Gate.Mode.SECURED, HUB);
    }

    @Test
    void theWorkflowsThatAProgramBeganBeforeTheUpgradeGoOnForItsProjectOnly() {
        Blocking.await(directory.add(HOME, HubEntry.newBuilder().setName(HUB).setNumber(1).build()));

        assertEquals(new HubName(HOME, HUB), hubOf(Gate.Mode.SECURED, signedBy("bravo")));
        assertEquals(new HubName("alpha", HUB), hubOf(Gate.Mode.SECURED, signedBy("alpha")));

        Blocking.await(directory.markOfAccountOnly(HOME, Blocking.await(directory.list(HOME)).getFirst()));
        assertEquals(new HubName("bravo", HUB), hubOf(Gate.Mode.SECURED, signedBy("bravo")));
    }

    @Test
    void nobodyDrawsAProgramsWorkflowsIntoTheOpenAccountByMakingItsHubThere() {
        Blocking.await(gate(Gate.Mode.OPEN).admit(HUB, null, Right.READ).join().hub().check());

        assertEquals(new HubName("bravo", HUB), hubOf(Gate.Mode.OPEN, signedBy("bravo")));
    }

    private HubName hubOf(Gate.Mode mode, String name) {
        return Blocking.await(gate(mode).admit(name, null, Right.WORK)).hub().name();
    }

    private void assertRefused(GrpcStatus status, Gate.Mode mode, String name) {
        assertEquals(status, assertThrows(CallException.class, () -> hubOf(mode, name)).status());
    }

    private Gate gate(Gate.Mode mode) {
        LegacyHubs legacy = new LegacyHubs(hubs, HOME, hub -> CompletableFuture.completedStage(hub.account().equals("bravo")));
        return new Gate(hubs, account -> List.of(KEYS.get(account)), Optional.empty(), HOME, mode, Optional.of(legacy), clock);
    }

    private static String signedBy(String account) {
        return SignedHubName.of(new HubName(account, HUB), KEYS.get(account)).text();
    }

    private static SigningKey key(int first) {
        byte[] bytes = new byte[SigningKey.MIN_KEY_BYTES];
        bytes[0] = (byte) first;
        return new SigningKey(bytes);
    }
}
