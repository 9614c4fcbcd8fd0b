package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.conf.RoleKey;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GatewayFormatTest {

    /** Otherwise the next update would restart its instances, and its stored form would change. */
    @Test
    void aRoleThatAnOlderNodeSendsHasTheDefaults() {
        assertEquals(WebOptions.NONE, new WebOptions(0, 0, "", false, false, "", false, "", "", null, null, null));
    }

    @Test
    void theErrorForAnUnknownStoredProtocolNamesIt() {
        ArrayNode stored = RoleFormat.write(
                List.of(RoleKey.DEFAULTS.withOptions(RoleOptions.NONE.with("web.protocol", HttpProtocol.GRPC))));
        ((ObjectNode) stored.at("/0/options/gateway")).put("protocol", "HTTP9");
        String message = assertThrows(IllegalArgumentException.class, () -> RoleFormat.read(stored)).getMessage();
        assertTrue(message.contains("HttpProtocol.HTTP9"), message);
    }

    @Test
    void onlyARoleWithGatewayKeysStoresThem() {
        WebOptions plain = new WebOptions(1, 0, "", false, false, "", false, "", "");
        assertFalse(StoredOptions.of("web", plain).has("gateway"));

        WebOptions web = new WebOptions(1, 0, "", false, false, "", false, "", "", HttpProtocol.GRPC, "s",
                new GatewayPolicy(true, "h", Map.of("B", "", "A", "a"), new RequestLimits(1, 2, 3, 4, 5, 6), "e", "m"));
        ObjectNode json = StoredOptions.of("web", web);
        assertEquals("""
                {"protocol":"GRPC","healthService":"s","compression":true,"canonicalHost":"h","silenceTimeoutMillis":1,\
                "streamSilenceTimeoutMillis":2,"maxBodyBytes":3,"rateRequests":4,"ratePeriodMillis":5,"rateBurst":6,\
                "errorPage":"e","maintenancePage":"m","responseHeaders":{"A":"a","B":""}}""", json.get("gateway").toString());
    }
}
