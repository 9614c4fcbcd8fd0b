package io.lazuli.samples.cart;

import io.lazuli.samples.cart.Cart.Content;
import io.lazuli.samples.cart.Cart.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rules of a cart, without actors. Also its snapshot.
 *
 * @param recentIds the newest first
 */
record CartState(Content content, List<String> recentIds) {

    static final int MAX_RECENT_IDS = 100;
    static final int MAX_ITEMS = 50;
    static final CartState EMPTY = new CartState(new Content(Map.of(), Status.OPEN, null), List.of());

    boolean hasCounted(Cart.Change change) {
        return change.id() != null && recentIds.contains(change.id());
    }

    /** Why the change cannot be made now; empty if it can. */
    Optional<String> refusal(Cart.Change change) {
        boolean locked = content.status() == Status.CHECKED_OUT;
        if (locked && !(change instanceof Cart.Pay)) {
            return Optional.of("The cart is waiting for its payment.");
        }
        return switch (change) {
            case Cart.Add add when count(add.item()) == 0 ->
                    refuseIf(content.items().size() >= MAX_ITEMS, "A cart holds at most " + MAX_ITEMS + " different items.");
            case Cart.Add add -> refuseIf(
                    count(add.item()) + add.count() > Cart.MAX_COUNT, "A cart holds at most " + Cart.MAX_COUNT + " of an item.");
            case Cart.Remove remove -> refuseIf(count(remove.item()) < remove.count(), "The cart does not hold that many.");
            case Cart.CheckOut checkOut -> refuseIf(content.items().isEmpty(), "The cart is empty.");
            case Cart.Pay pay -> refuseIf(!locked, "Check out first.");
        };
    }

    CartState after(CartEvent event) {
        Content next = switch (event) {
            case CartEvent.Counted counted -> {
                Map<String, Integer> items = new TreeMap<>(content.items());
                items.merge(counted.item(), counted.difference(), Integer::sum);
                items.remove(counted.item(), 0);
                yield new Content(items, Status.OPEN, null);
            }
            case CartEvent.CheckedOut checkedOut -> new Content(content.items(), Status.CHECKED_OUT, checkedOut.payBy());
            case CartEvent.Paid paid -> new Content(Map.of(), Status.PAID, null);
            case CartEvent.Expired expired -> new Content(content.items(), Status.EXPIRED, null);
        };
        return new CartState(
                next, Stream.concat(Stream.ofNullable(event.id()), recentIds.stream()).limit(MAX_RECENT_IDS).toList());
    }

    private int count(String item) {
        return content.items().getOrDefault(item, 0);
    }

    private static Optional<String> refuseIf(boolean refused, String reason) {
        return refused ? Optional.of(reason) : Optional.empty();
    }
}
