package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.fabric.account.AccountEvent;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deployments and accounts that released versions stored are read for ever. */
class ReleasedEventsTest {

    @Test
    void aDeploymentOfFormat1KeepsItsSettings() throws IOException {
        DeploymentEvent.Deployed event = assertInstanceOf(DeploymentEvent.Deployed.class, read("deployed"));
        assertEquals("f54305e8131f0b7540a53b3b93376692dc7f5c43884310a3a321a83b5b2eb007", event.packageDigest());
        RoleSpec counter = event.roles().getFirst();
        assertEquals("io.lazuli.samples.wordcount.CounterRole", counter.roleClass());
        assertEquals(2, counter.instances());
        assertEquals(
                Map.of("lines-queue", "lines", "totals-queue", "totals", "visibility-seconds", "20", "work-millis", "0"),
                counter.settings());
    }

    @Test
    void anAccountOfFormat1KeepsItsKeys() throws IOException {
        AccountEvent.Created event = assertInstanceOf(AccountEvent.Created.class, read("account-created"));
        assertEquals("shop", event.name());
        assertEquals("neoOn+C+CaInt+T0UPf/OVm9axNqd0OW2FI09gJwk5L76dtl9vz8UHoB1pv94FfGeMHM0Qejebx2mRN29DAymA==",
                event.key1().base64());
    }

    private static Object read(String event) throws IOException {
        try (InputStream in = ReleasedEventsTest.class.getResourceAsStream("/released/format-1-" + event + ".json")) {
            return new FabricDurableSerializer().fromBinary(in.readAllBytes(), event + "/1");
        }
    }
}
