package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.lazuli.gateway.http.Page;
import io.lazuli.host.GatewayPolicy;
import io.lazuli.host.PageContent;
import io.lazuli.host.RequestLimits;
import io.lazuli.host.WebRoleInfo;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CustomPagesTest {

    private static final Page OWN = Page.error(HttpResponseStatus.TOO_MANY_REQUESTS, "own").with("Retry-After", "7");

    private final BlockingQueue<CompletableFuture<PageContent>> reads = new LinkedBlockingQueue<>();

    @Test
    void aRoleKeepsItsFormerPageUntilTheStorageHasGivenTheNext() throws InterruptedException {
        try (CustomPages pages = new CustomPages()) {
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
            assertEquals(first, pages.error(role("next"), OWN));
            deliver(pages, role("next"));

            pages.update(List.of(role("")));
            assertSame(OWN, pages.error(role(""), OWN));
        }
    }

    private Page deliver(CustomPages pages, WebRoleInfo role) throws InterruptedException {
        byte[] bytes = role.policy().errorPage().path().getBytes(StandardCharsets.UTF_16);
        reads.take().complete(new PageContent("text/html", bytes));
        while (!Arrays.equals(bytes, pages.error(role, OWN).body())) {
            assertNull(reads.poll(1, TimeUnit.MILLISECONDS), "a page is read once");
        }
        return pages.error(role, OWN);
    }

    private static WebRoleInfo role(String page) {
        return new WebRoleInfo("shop", "web", List.of(), "")
                .withPolicy(new GatewayPolicy(false, "", Map.of(), RequestLimits.NONE, page, ""));
    }
}
