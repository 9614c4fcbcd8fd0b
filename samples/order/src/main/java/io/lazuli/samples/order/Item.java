package io.lazuli.samples.order;

import java.math.BigDecimal;

/** What the shop sells. */
public enum Item {
    TELESCOPE("A telescope", 48_000),
    BICYCLE("A bicycle", 79_900),
    /** The warehouse has none, so its order ends in a compensation. */
    PIANO("A piano that is out of stock", 520_000);

    final String title;
    final int cents;

    Item(String title, int cents) {
        this.title = title;
        this.cents = cents;
    }

    static String price(int cents) {
        return "$" + BigDecimal.valueOf(cents, 2);
    }
}
