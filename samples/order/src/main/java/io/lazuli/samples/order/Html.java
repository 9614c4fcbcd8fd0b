package io.lazuli.samples.order;

import io.lazuli.role.WorkflowState;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pages. They need no script: one that shows an order at work reloads itself. */
final class Html {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEEE, d MMMM, HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final String RELOAD = "<meta http-equiv=\"refresh\" content=\"1\">";
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <head>
              <meta charset="utf-8">
              <meta name="viewport" content="width=device-width, initial-scale=1">%s
              <title>Lazuli order</title>
              <link rel="icon" href="data:,">
              <link rel="stylesheet" href="order.css">
            </head>
            <body>
              <header>
                <h1><a href="./">The careful shop</a></h1>
                <p>Each order is a workflow. It charges, waits three days for a person, and then ships or refunds.
                  Kill a node or stop the cloud meanwhile: the order goes on.</p>
              </header>
              <main>%s</main>
            </body>
            </html>
            """;
    private static final String SHOP = """
            <form method="post" action="./">
              <h2>A new order</h2>
              <input type="hidden" name="order" value="%s">
              <fieldset aria-label="Item">%s</fieldset>
              <label><input type="checkbox" name="flaky"> Let the bank fail twice before it charges</label>
              <button class="primary" name="action" value="place">Place the order</button>
            </form>
            """;
    private static final String ITEM = """
            <label><input type="radio" name="item" value="%s" required> %s <b>%s</b></label>
            """;
    private static final String ORDER = """
            <section>
              <h2>%s</h2>
              <p id="status" role="status">%s</p>
              <p>Its timeline is in the console, and in <code>lazuli workflow show</code>. Its id is <code>%s</code>.</p>
            </section>
            """;
    private static final String DECISION = """
            <form method="post" action="./">
              <h2>Your decision</h2>
              <input type="hidden" name="order" value="%s">
              <label>Your name <input name="by" maxlength="100" autocomplete="name"></label>
              <button class="primary" name="action" value="approve">Approve</button>
              <button name="action" value="refuse">Refuse</button>
              <button name="action" value="cancel">Cancel as the customer</button>
            </form>
            """;

    private Html() {}

    static String shop(String orderId) {
        String items = Stream.of(Item.values()).map(item -> ITEM.formatted(item, item.title, Item.price(item.cents)))
                .collect(Collectors.joining());
        return PAGE.formatted("", SHOP.formatted(escaped(orderId), items));
    }

    /** @param sent whether this visitor has just decided or canceled */
    static String order(String id, WorkflowState<Order.Request, Order.Receipt> state, boolean sent) {
        Optional<Order.Progress> progress = state.customStatus(Order.Progress.class);
        boolean finished = state.status().isFinished();
        boolean asks = !finished && !sent && progress.filter(now -> now.stage() == Order.Stage.WAITING).isPresent();
        String title = Optional.ofNullable(state.input()).map(Order.Request::item)
                .map(item -> item.title + " for " + Item.price(item.cents)).orElse("An order");
        String status = switch (state.status()) {
            case PENDING, RUNNING -> progress.map(now -> text(now, sent)).orElse("The order is stored.");
            case SUSPENDED, HELD -> "The order is paused.";
            case COMPLETED -> text(state.result().orElseThrow());
            case CANCELED -> "Canceled. What was charged is refunded.";
            case FAILED -> "Failed, and its compensations have run. " + state.problem().orElse("");
            case TERMINATED -> "An operator has ended the order, without a refund.";
        };
        return PAGE.formatted(finished || asks ? "" : RELOAD,
                ORDER.formatted(title, escaped(status), escaped(id)) + (asks ? DECISION.formatted(escaped(id)) : ""));
    }

    static String problem(String message) {
        return PAGE.formatted("", "<section><p role=\"alert\">" + escaped(message) + "</p></section>");
    }

    private static String text(Order.Progress progress, boolean sent) {
        return switch (progress.stage()) {
            case CHARGING -> "Charging…";
            case WAITING -> sent ? "Your answer is stored…"
                    : "Charged. It waits for a decision until " + TIME.format(progress.decideBy()) + ".";
            case SHIPPING -> "Approved. Shipping…";
            case REFUNDING -> "Refunding…";
        };
    }

    private static String text(Order.Receipt receipt) {
        if (receipt.decision() == null) {
            return "Nobody has decided in time. The payment is refunded.";
        }
        String by = Optional.ofNullable(receipt.decision().by()).filter(name -> !name.isEmpty()).map(" by "::concat).orElse("");
        return receipt.parcel() == null ? "Refused" + by + ". The payment is refunded."
                : "Approved" + by + ", and shipped as parcel " + receipt.parcel() + ".";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
