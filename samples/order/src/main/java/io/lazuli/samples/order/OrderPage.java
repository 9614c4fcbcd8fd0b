package io.lazuli.samples.order;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowRef;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Places orders, shows them, and passes on what a person decides. It keeps nothing: each order is its workflow. */
public final class OrderPage implements WebRole {

    private static final int MAX_FORM_BYTES = 4_096;
    private static final int NO_BODY = -1;
    private static final String NO_ORDER = "There is no such order.";

    private RoleContext context;
    private String style;

    @Override
    public void onStart(RoleContext given) throws IOException {
        context = given;
        try (InputStream file = OrderPage.class.getResourceAsStream("/page/order.css")) {
            style = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try {
            switch (exchange.getRequestMethod().replace("HEAD", "GET") + " " + exchange.getRequestURI().getPath()) {
                case "GET /" -> show(exchange, fields(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")));
                case "GET /order.css" -> send(exchange, HttpURLConnection.HTTP_OK, "text/css", style);
                case "POST /" -> act(exchange, form(exchange));
                default -> refuse(exchange, HttpURLConnection.HTTP_NOT_FOUND, "There is no such page.");
            }
        } catch (IllegalArgumentException e) {
            refuse(exchange, HttpURLConnection.HTTP_BAD_REQUEST, "The request does not fit: " + e.getMessage() + ".");
        } catch (WorkflowException e) {
            if (e.reason() == WorkflowException.Reason.NOT_FOUND) {
                refuse(exchange, HttpURLConnection.HTTP_NOT_FOUND, NO_ORDER);
            } else {
                refuse(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "Reload this page in a moment: " + e.getMessage() + ".");
            }
        }
    }

    private void show(HttpExchange exchange, Map<String, String> query) throws IOException {
        String id = query.get("order");
        // The form has the id of its order, so a form that is sent twice makes one order.
        Optional<String> page = id == null ? Optional.of(Html.shop(UUID.randomUUID().toString()))
                : order(id).state().map(state -> Html.order(id, state, query.containsKey("sent")));
        send(exchange, page.isPresent() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_NOT_FOUND, "text/html",
                page.orElseGet(() -> Html.problem(NO_ORDER)));
    }

    private void act(HttpExchange exchange, Map<String, String> form) throws IOException {
        WorkflowRef<Order.Request, Order.Receipt> order = order(form.getOrDefault("order", ""));
        String person = form.getOrDefault("by", "").strip();
        String action = form.getOrDefault("action", "");
        switch (action) {
            case "place" ->
                    order.start(new Order.Request(Item.valueOf(form.getOrDefault("item", "")), form.containsKey("flaky")));
            case "approve" -> order.signal(Order.DECISION, new Order.Decision(true, person));
            case "refuse" -> order.signal(Order.DECISION, new Order.Decision(false, person));
            case "cancel" -> order.cancel("the customer has canceled it");
            default -> throw new IllegalArgumentException("the action is place, approve, refuse or cancel");
        }
        // The workflow takes a signal a moment later. Until then the page must not ask again.
        exchange.getResponseHeaders().set("Location",
                "./?order=" + URLEncoder.encode(order.id(), StandardCharsets.UTF_8) + (action.equals("place") ? "" : "&sent"));
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_SEE_OTHER, NO_BODY);
    }

    private WorkflowRef<Order.Request, Order.Receipt> order(String id) {
        return context.workflow(Order.class, id);
    }

    private static Map<String, String> form(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_FORM_BYTES + 1);
        if (body.length > MAX_FORM_BYTES) {
            throw new IllegalArgumentException("a form has at most " + MAX_FORM_BYTES + " bytes");
        }
        return fields(new String(body, StandardCharsets.UTF_8));
    }

    private static Map<String, String> fields(String encoded) {
        Map<String, String> fields = new HashMap<>();
        for (String field : encoded.split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return fields;
    }

    private static void refuse(HttpExchange exchange, int status, String message) throws IOException {
        send(exchange, status, "text/html", Html.problem(message));
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'self'; img-src data:");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(status, head ? NO_BODY : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }
}
