package io.lazuli.samples.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowState.Status;
import io.lazuli.samples.order.Order.Decision;
import io.lazuli.samples.order.Order.Receipt;
import io.lazuli.samples.order.Order.Request;
import io.lazuli.testkit.TestCloud;
import io.lazuli.testkit.TestWeb;
import io.lazuli.testkit.TestWorkflows;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OrderTest {

    private static final Request BICYCLE = new Request(Item.BICYCLE, false);
    private static final Decision YES = new Decision(true, "Ada");
    private static final Duration WEEK = Duration.ofDays(7);

    private final TestCloud cloud = new TestCloud();
    private final TestWorkflows<Request, Receipt> orders = cloud.role("order").startWorkflows(new Order());

    @AfterEach
    void close() {
        cloud.close();
    }

    @Test
    void anApprovedOrderShipsThoughTheBankFailsAndTheInstanceCrashes() {
        WorkflowRef<Request, Receipt> order = orders.start("42", new Request(Item.BICYCLE, true));
        cloud.advance(Duration.ofDays(2));
        orders.crash();
        order.signal(Order.DECISION, YES);
        TestWorkflows<Request, Receipt> next = cloud.role("order").startWorkflows(new Order());

        assertNotNull(order.await(WEEK).parcel());
        assertEquals(List.of("charge", "charge", "charge", "ship"), next.steps("42"));
        next.replayFromEveryStep("42");
    }

    @Test
    void withoutADecisionItRefundsAfterThreeDays() {
        Instant placed = cloud.now();
        assertEquals(new Receipt(null, null), orders.start("42", BICYCLE).await(WEEK));
        assertEquals(placed.plus(Duration.ofDays(3)), cloud.now());
        assertEquals(List.of("charge", "refund"), orders.steps("42"));
    }

    @Test
    void aCanceledOrderIsRefunded() {
        WorkflowRef<Request, Receipt> order = orders.start("42", BICYCLE);
        order.cancel("too expensive");
        assertEquals(Status.CANCELED, order.state().orElseThrow().status());
        assertEquals(List.of("charge", "refund"), orders.steps("42"));
    }

    @Test
    void anOrderThatCannotShipIsRefunded() {
        orders.replace(Order.SHIP, (item, step) -> {
            throw new IllegalStateException("the van has broken down");
        });
        WorkflowRef<Request, Receipt> order = orders.start("42", BICYCLE);
        order.signal(Order.DECISION, YES);

        WorkflowException failure = assertThrows(WorkflowException.class, () -> order.await(WEEK));
        assertTrue(failure.getMessage().endsWith("has failed 5 times: IllegalStateException: the van has broken down"));
        assertEquals("refund", orders.steps("42").getLast());
    }

    /** The file is from {@code lazuli workflow show 42 --deployment order --json}. */
    @Test
    void theCodeStillFitsAnOrderOfARealCloud() throws URISyntaxException {
        orders.replay(Path.of(OrderTest.class.getResource("/shipped.json").toURI()));
    }

    @Test
    void aPersonApprovesOnThePageAndAFormThatIsSentTwiceCountsOnce() {
        TestWeb web = cloud.role("web").start(new OrderPage());
        for (int click = 0; click < 2; click++) {
            assertEquals("./?order=a%2F%22b", web.post("/", "action=place&item=TELESCOPE&order=a%2F%22b").headers()
                    .firstValue("Location").orElseThrow());
        }
        cloud.settle();
        String waiting = web.get("/?order=a%2F%22b").body();
        assertTrue(waiting.contains("until Friday, 4 January") && waiting.contains("value=\"a/&quot;b\""), waiting);

        web.post("/", "action=approve&order=a%2F%22b&by=%3Cb%3EZo%C3%AB");
        cloud.settle();
        String shipped = web.get("/?order=a%2F%22b").body();
        assertTrue(shipped.contains("Approved by &lt;b&gt;Zoë, and shipped"), shipped);
        assertFalse(shipped.contains("<form"), shipped);
        assertEquals(List.of("charge", "ship"), orders.steps("a/\"b"));
    }

    @Test
    void thePageRefusesWhatItCannotDo() {
        TestWeb web = cloud.role("web").start(new OrderPage());
        assertEquals(404, web.get("/?order=unknown").statusCode());
        assertEquals(404, web.post("/", "action=approve&order=unknown").statusCode());
        for (String form : List.of("", "action=place&order=1&item=YACHT", "action=eat&order=1", "order=%", "x".repeat(5_000))) {
            assertEquals(400, web.post("/", form).statusCode(), form);
        }
    }
}
