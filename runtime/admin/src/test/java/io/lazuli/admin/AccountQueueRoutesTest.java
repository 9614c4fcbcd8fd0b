package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccountQueueRoutesTest extends AdminTest {

    @Test
    void aQueueIsUsedInTheAccountOfThePath() throws Exception {
        assertEquals(201, send("POST", "/accounts/shop/queues/lines/messages", BodyPublishers.ofString("{\"text\":\"a\"}"))
                .statusCode());
        assertEquals(List.of("keys shop", "in shop", "put lines 1"), cloud.calls);
        assertEquals("{\"name\":\"own\"}", call("GET", "/own-account").body().strip());
    }

    @Test
    void noQueueIsMadeInAnAccountThatDoesNotExist() throws Exception {
        assertError(404, "AccountNotFound", call("PUT", "/accounts/nobody/queues/lines"));
        assertError(400, "InvalidName", call("PUT", "/accounts/lazuli-system/queues/lines"));
        assertFalse(cloud.calls.contains("create lines"), cloud.calls.toString());
    }
}
