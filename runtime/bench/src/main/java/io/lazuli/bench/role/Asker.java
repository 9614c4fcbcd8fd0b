package io.lazuli.bench.role;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.EntityRef;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.samples.cart.Cart;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;

/**
 * A role that asks carts in a closed loop. {@code GET /WRITES/KEYS/ASKS/MILLIS} runs the load. It is answered with the
 * numbers of answers and failures, and the p50 and p99 in nanoseconds.
 */
public final class Asker implements WebRole {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    /** Of more asks than this, only the last ones count for the latency. */
    private static final int MAX_SAMPLES = 1 << 18;
    private static final String ITEM = "book";

    private RoleContext context;

    @Override
    public void onStart(RoleContext given) {
        context = given;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String[] parts = exchange.getRequestURI().getPath().substring(1).split("/", -1);
        Load load = new Load(Boolean.parseBoolean(parts[0]), Integer.parseInt(parts[1]),
                System.nanoTime() + Duration.ofMillis(Long.parseLong(parts[3])).toNanos());
        Stream.generate(load::start).limit(Integer.parseInt(parts[2])).toList().forEach(CompletableFuture::join);
        byte[] answer = load.summary().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, answer.length);
        exchange.getResponseBody().write(answer);
    }

    private final class Load {

        private final boolean writes;
        private final int keys;
        private final long deadlineNanos;
        private final long[] latencyNanos = new long[MAX_SAMPLES];
        private final AtomicLong answered = new AtomicLong();
        private final AtomicLong failures = new AtomicLong();

        Load(boolean writes, int keys, long deadlineNanos) {
            this.writes = writes;
            this.keys = keys;
            this.deadlineNanos = deadlineNanos;
        }

        CompletableFuture<Void> start() {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            ask(null, ended);
            return ended;
        }

        /** @param filled the cart to which the last ask has added, or null */
        private void ask(EntityRef<Cart.Command> filled, CompletableFuture<Void> ended) {
            long startNanos = System.nanoTime();
            if (filled == null && startNanos - deadlineNanos >= 0) {
                ended.complete(null);
                return;
            }
            EntityRef<Cart.Command> cart =
                    filled != null ? filled : context.entity("cart", "key-" + ThreadLocalRandom.current().nextInt(keys));
            send(cart, filled != null).whenComplete((accepted, failure) -> {
                if (failure == null && accepted) {
                    latencyNanos[(int) (answered.getAndIncrement() % MAX_SAMPLES)] = System.nanoTime() - startNanos;
                    ask(writes && filled == null ? cart : null, ended);
                } else {
                    failures.incrementAndGet();
                    ended.complete(null);
                }
            });
        }

        private CompletionStage<Boolean> send(EntityRef<Cart.Command> cart, boolean remove) {
            return !writes ? cart.<Cart.Content>ask(Cart.Get::new, TIMEOUT).thenApply(content -> true)
                    : cart.<StatusReply<Cart.Content>>ask(replyTo -> remove ? new Cart.Remove(null, ITEM, 1, replyTo)
                            : new Cart.Add(null, ITEM, 1, replyTo), TIMEOUT).thenApply(StatusReply::isSuccess);
        }

        String summary() {
            long[] sorted = Arrays.copyOf(latencyNanos, Math.clamp(answered.get(), 1, MAX_SAMPLES));
            Arrays.sort(sorted);
            return answered + " " + failures + " " + sorted[sorted.length / 2] + " " + sorted[sorted.length * 99 / 100];
        }
    }
}
