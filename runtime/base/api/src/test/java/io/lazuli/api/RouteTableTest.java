package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class RouteTableTest {

    private record First(@InPath String a) {}

    private record Second(@InPath String b) {}

    private final RouteTable routes = new RouteTable();

    @Test
    void twoServicesCannotTakeTheSamePath() {
        serve("/things/{a}", First.class);

        assertThrows(IllegalArgumentException.class, () -> serve("/things/{b}", Second.class));
    }

    @Test
    void aRouteThatWouldNeverBeServedIsRefused() {
        routes.seal();

        assertThrows(IllegalStateException.class, () -> serve("/late", Empty.class));
    }

    @Test
    void anExplanationCoversSubclassesAndNothingElse() {
        routes.explain(IllegalArgumentException.class, wrong -> ApiException.invalid(wrong.getMessage()));

        assertEquals(400, routes.errorOf(new CompletionException(new NumberFormatException("x"))).orElseThrow().status());
        assertEquals(Optional.empty(), routes.errorOf(new IllegalStateException("a bug")));
    }

    private <Q extends Record> void serve(String path, Class<Q> request) {
        routes.serve(Endpoint.get(path, Permission.READ, request, Empty.class, "Shows"),
                given -> CompletableFuture.completedStage(Empty.INSTANCE));
    }
}
