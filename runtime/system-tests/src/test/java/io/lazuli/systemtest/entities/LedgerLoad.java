package io.lazuli.systemtest.entities;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.EntityRef;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** A role that asks {@link LedgerRole}s as fast as they answer. It takes a {@link Plan} and answers with the figures. */
public final class LedgerLoad implements WebRole {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Asks the keys in turn, until {@code asks} are sent or {@code seconds} are over. */
    record Plan(String role, boolean writes, int firstKey, int keys, int concurrency, int asks, int seconds) {
        static Plan parse(String text) {
            String[] parts = text.split(" ", -1);
            IntFunction<Integer> number = index -> Integer.parseInt(parts[index]);
            return new Plan(parts[0], Boolean.parseBoolean(parts[1]), number.apply(2), number.apply(3), number.apply(4),
                    number.apply(5), number.apply(6));
        }

        String text() {
            return role + " " + writes + " " + firstKey + " " + keys + " " + concurrency + " " + asks + " " + seconds;
        }

        String key(int ask) {
            return "k" + (firstKey + ask % keys);
        }

        /** @throws IllegalStateException if an ask fails */
        String run(IntFunction<CompletionStage<?>> ask) {
            Semaphore free = new Semaphore(concurrency);
            List<Long> latenciesNanos = Collections.synchronizedList(new ArrayList<>());
            AtomicReference<Throwable> failed = new AtomicReference<>();
            long beganNanos = System.nanoTime();
            for (int sent = 0; sent < asks && System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(seconds); sent++) {
                free.acquireUninterruptibly();
                long sentNanos = System.nanoTime();
                ask.apply(sent).whenComplete((answer, failure) -> {
                    failed.compareAndSet(null, failure);
                    latenciesNanos.add(System.nanoTime() - sentNanos);
                    free.release();
                });
            }
            free.acquireUninterruptibly(concurrency);
            double tookSeconds = (System.nanoTime() - beganNanos) / 1e9;
            if (failed.get() != null) {
                throw new IllegalStateException(this + " has failed", failed.get());
            }
            Collections.sort(latenciesNanos);
            int count = latenciesNanos.size();
            return String.format(Locale.ROOT, "%d asks, %.0f/s, p50 %.1f ms, p99 %.1f ms", count, count / tookSeconds,
                    latenciesNanos.get(count / 2) / 1e6, latenciesNanos.get(count * 99 / 100) / 1e6);
        }
    }

    private RoleContext context;

    @Override
    public void onStart(RoleContext given) {
        context = given;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Plan plan = Plan.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        byte[] figures = plan.run(number -> {
            EntityRef<LedgerRole.Command> ledger = context.entity(plan.role(), plan.key(number));
            return plan.writes() ? ledger.<LedgerRole.Appended>askWithStatus(to -> new LedgerRole.Append(number, to), TIMEOUT)
                    : ledger.ask(LedgerRole.Count::new, TIMEOUT);
        }).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, figures.length);
        exchange.getResponseBody().write(figures);
    }
}
