package io.lazuli.storage.workflow.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GateTest {

    @Test
    void aCallThatOutlastsItsAccountDoesNotMakeItsHubAgain() {
        MemoryRowStore store = new MemoryRowStore();
        store.formatLevel().learn(FormatLevel.WORKFLOWS);
        ManualClock clock = new ManualClock(1_000);
        HubDirectory directory = new HubDirectory(store, Runnable::run);
        Hubs hubs = new Hubs(
                new Hubs.Needs(null, store, directory, null, null, () -> List.of(0), clock, Runnable::run, Seeds.random()));
        List<SigningKey> keys = new ArrayList<>(List.of(new SigningKey(new byte[SigningKey.MIN_KEY_BYTES])));
        String token = new AccessToken("shop", "", Set.of(Right.READ), 0).signedWith(keys.getFirst());
        HubClient client = new Gate(hubs, account -> keys, Optional.empty(), "home", Gate.Mode.OPEN, Optional.empty(), clock)
                .admit("orders", "Bearer " + token, Right.READ).join().hub();
        Blocking.await(client.check());

        keys.clear();
        Blocking.await(directory.deleteAll("shop"));

        assertEquals(Reason.NO_HUB, assertThrows(WorkflowException.class, () -> Blocking.await(client.check())).reason());
        assertEquals(List.of(), Blocking.await(directory.accounts()));
    }
}
