package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.lazuli.gateway.http.Page;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CustomPagesTest {

    private static final Page OWN = Page.error(HttpResponseStatus.TOO_MANY_REQUESTS, "own").with("Retry-After", "7");

    private final BlockingQueue<CompletableFuture<PageContent>> reads = new LinkedBlockingQueue<>();

    @Test
    void aRoleKeepsItsFormerPageUntilTheStorageHasGivenTheNext() throws InterruptedException {
        try (CustomPages pages = new CustomPages(Clock.system())) {
            pages.readFrom(file -> {
                CompletableFuture<PageContent> read = new CompletableFuture<>();
                reads.add(read);
                return read;
            });
            pages.update(List.of(role("first")));
            assertSame(OWN, pages.error(role("first"), OWN));
            Page first = deliver(pages, role("first"));
            assertEquals(OWN.status(), first.status());
            assertEquals(Map.of("Retry-After", "7", "Content-Type", "text/html"), first.headers());
            assertSame(OWN, pages.maintenance(role("first"), OWN));

            pages.update(List.of(role("next")));
            reads.take().completeExceptionally(new IOException("the storage does not answer"));
            while (reads.isEmpty()) {
                pages.retryFailed();
                Thread.yield();
            }
            assertEquals(first, pages.error(role("next"), OWN));
            deliver(pages, role("next"));

            pages.update(List.of(role("")));
            assertSame(OWN, pages.error(role(""), OWN));
        }
    }

    @Test
    void aProjectThatFillsTheMemoryMakesRoomForOthersAndGetsItBack() throws InterruptedException {
        int count = 16;
        byte[] bytes = new byte[(int) (CustomPages.MAX_TOTAL_BYTES / count)];
        List<WebRoleInfo> large = IntStream.range(0, count).mapToObj(i -> new WebRoleInfo("d" + i, "web", List.of(), "")
                .withPolicy(role("page" + i).policy()).withExposure(new Exposure("large", true, NetworkOptions.NONE))).toList();
        List<WebRoleInfo> all = new ArrayList<>(large);
        all.add(role("late"));
        try (CustomPages pages = new CustomPages(Clock.system())) {
            pages.readFrom(file -> CompletableFuture.completedFuture(new PageContent("text/html", bytes)));
            pages.update(large);
            await(() -> shown(pages, large) == count);
            pages.update(all);
            await(() -> shown(pages, large) == count - 1 && shown(pages, all) == count);
            pages.update(large);
            await(() -> shown(pages, large) == count);
        }
    }

    private static long shown(CustomPages pages, List<WebRoleInfo> roles) {
        return roles.stream().filter(role -> !pages.error(role, OWN).equals(OWN)).count();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            assertNull(reads.poll(1, TimeUnit.MILLISECONDS), "a page is read once");
        }
    }

    private Page deliver(CustomPages pages, WebRoleInfo role) throws InterruptedException {
        byte[] bytes = role.policy().errorPage().path().getBytes(StandardCharsets.UTF_16);
        reads.take().complete(new PageContent("text/html", bytes));
        await(() -> Arrays.equals(bytes, pages.error(role, OWN).body()));
        return pages.error(role, OWN);
    }

    private static WebRoleInfo role(String page) {
        return new WebRoleInfo("shop", "web", List.of(), "")
                .withPolicy(new GatewayPolicy(false, "", Map.of(), RequestLimits.NONE, page, ""));
    }
}
