package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The resource of a request is known before its body. */
class TargetTest {

    private static final Endpoint<Empty, Empty> LIST =
            Endpoint.get("/things", Permission.READ, Empty.class, Empty.class, "Lists");
    private static final Endpoint<Empty, Empty> ONE = LIST.at("/things/{name}");

    @Test
    void whatDeclaresNothingOrNamesNothingActsOnTheCloud() {
        assertEquals("cloud", of(ONE, Map.of()));
        assertEquals("cloud", of(LIST.on(Target.DEPLOYMENT), Map.of()));
        assertEquals("cloud", of(LIST.on(Target.resourceIn("owner")), Map.of("owner", List.of("node/a"))));
        assertEquals("cloud", of(LIST.on(Target.resourceIn("owner").orAny()), Map.of("owner", List.of(""))));
        assertEquals("any", of(LIST.on(Target.DEPLOYMENT.orAny()), Map.of()));
    }

    @Test
    void theQueryCannotStandInForThePath() {
        assertEquals("deployment/cart", of(ONE.on(Target.DEPLOYMENT), Map.of("name", List.of("mine"))));
    }

    @Test
    void theQueryNamesOneResourceByItsRule() {
        Endpoint<Empty, Empty> owned = LIST.on(Target.resourceIn("owner"));

        assertEquals("account/photos", of(owned, Map.of("owner", List.of("account/photos"))));
        assertThrows(ApiException.class, () -> of(owned, Map.of("owner", List.of("account/mine", "account/photos"))));
        assertThrows(ApiException.class, () -> of(owned, Map.of("owner", List.of("account/Photos"))));
    }

    @Test
    void theProjectOfACallIsTheDefaultOneUnlessItNamesOne() {
        Endpoint<Empty, Empty> inProject = LIST.on(Target.CALLS_PROJECT);

        assertEquals("project/default", of(inProject, Map.of()));
        assertEquals(Optional.of(Resource.project("shop")), inProject.resourceOf(new Request(Map.of()), Optional.of("shop")));
    }

    private static String of(Endpoint<?, ?> endpoint, Map<String, List<String>> query) {
        return endpoint.resourceOf(new Request(query), Optional.empty()).map(Resource::toString).orElse("any");
    }

    private record Request(Map<String, List<String>> query) implements RawRequest {

        @Override
        public String pathPart(String name) {
            return "cart";
        }

        @Override
        public List<String> queryValues(String name) {
            return query.getOrDefault(name, List.of());
        }

        @Override
        public byte[] body() {
            throw new AssertionError("the body is read");
        }
    }
}
