package io.lazuli.samples.cart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.role.EntityException;
import io.lazuli.role.EntityRef;
import io.lazuli.samples.cart.Cart.Content;
import io.lazuli.samples.cart.Cart.Status;
import io.lazuli.testkit.TestCloud;
import io.lazuli.testkit.TestEntities;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class CartTest {

    private static final String KEY = "42";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIME_TO_PAY = Duration.ofDays(30);

    @AutoClose
    private final TestCloud cloud = new TestCloud();
    private final TestEntities<Cart.Command> carts =
            cloud.role("cart").setting("payment-seconds", "" + TIME_TO_PAY.toSeconds()).startEntities(Cart::new);
    private final EntityRef<Cart.Command> cart = carts.ref(KEY);

    @Test
    void aRepeatedCommandCountsOnceWhetherItsFirstAttemptWasStoredOrNot() {
        carts.journal(KEY).failAfterNextWrite();
        assertThrows(EntityException.class, () -> add("stored", "book", 1));
        assertEquals(Map.of("book", 1), add("stored", "book", 1).items());
        carts.journal(KEY).failBeforeNextWrite();
        assertThrows(EntityException.class, () -> add("lost", "book", 1));
        assertEquals(Map.of("book", 2), add("lost", "book", 1).items());
    }

    @Test
    void onlyRecentIdsAreKeptAndTheyOutliveASnapshot() {
        for (int id = 0; id <= CartState.MAX_RECENT_IDS; id++) {
            add("id-" + id, "book", 1);
        }
        carts.restart(KEY);
        assertFalse(add("id-1", "map", 1).items().containsKey("map"));
        assertEquals(1, add("id-0", "map", 1).items().get("map"));
    }

    @Test
    void theReminderWakesAnUnpaidCartAndOpensIt() {
        add(null, "book", 1);
        checkOut("first");
        assertRefused(() -> add(null, "book", 1));
        cloud.advance(TIME_TO_PAY.minusDays(1));
        assertFalse(carts.isLive(KEY));
        cloud.advance(Duration.ofDays(1));
        assertEquals(new Content(Map.of("book", 1), Status.EXPIRED, null), cart.call(Cart.Get::new, TIMEOUT));
        assertRefused(() -> pay("late"));
    }

    @Test
    void payingCancelsTheReminderAndALateOneLeavesTheNextOrderAlone() {
        add(null, "book", 1);
        Instant payBy = checkOut("first").payBy();
        assertEquals(new Content(Map.of(), Status.PAID, null), pay("paid"));
        assertEquals(Map.of(), carts.reminders(KEY));
        cloud.advance(Duration.ofDays(1));
        add(null, "map", 1);
        Content next = checkOut("second");
        cart.tell(new Cart.PaymentDue(payBy));
        assertEquals(next, pay("paid"));
    }

    @Test
    void aCartKeepsItsLimits() {
        assertRefused(() -> checkOut("empty"));
        assertThrows(IllegalArgumentException.class, () -> add(null, "book", -1));
        for (int item = 0; item < CartState.MAX_ITEMS; item++) {
            add(null, "item-" + item, Cart.MAX_COUNT);
        }
        assertRefused(() -> add(null, "item-0", 1));
        assertRefused(() -> add(null, "book", 1));
        assertFalse(remove("item-0", Cart.MAX_COUNT).items().containsKey("item-0"));
        assertRefused(() -> remove("item-0", 1));
    }

    private Content add(String id, String item, int count) {
        return cart.callWithStatus(replyTo -> new Cart.Add(id, item, count, replyTo), TIMEOUT);
    }

    private Content remove(String item, int count) {
        return cart.callWithStatus(replyTo -> new Cart.Remove(null, item, count, replyTo), TIMEOUT);
    }

    private Content checkOut(String id) {
        return cart.callWithStatus(replyTo -> new Cart.CheckOut(id, replyTo), TIMEOUT);
    }

    private Content pay(String id) {
        return cart.callWithStatus(replyTo -> new Cart.Pay(id, replyTo), TIMEOUT);
    }

    private static void assertRefused(Executable command) {
        assertEquals(EntityException.Reason.REFUSED, assertThrows(EntityException.class, command).reason());
    }
}
