package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.access.GrantScope;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GrantScopeTest {

    @Test
    void aScopeNamesOneValidThingWithinAnAccount() {
        for (String text : List.of("cloud", "project/shop", "account/photos", "account/photos/container/$web",
                "account/photos/queue/a-b", "account/photos/table/Orders", "account/photos/hub/deployment-a")) {
            assertEquals(text.toLowerCase(Locale.ROOT), GrantScope.parse(text).toString());
        }
        for (String text : List.of("", "account/photos/", "account/photos/container", "account/photos/container/Pics",
                "account/photos/container/pics/a", "account/photos/queue/$web", "account/photos/table/a-b", "account/photos//abc",
                "project/shop/container/pics", "account/photos/blob/pics", "account/photos/container/pics\n")) {
            assertEquals(400, assertThrows(ApiException.class, () -> GrantScope.parse(text), text).status());
        }
    }

    @Test
    void anyTextIsRefusedOrReadsBackAsItIsWritten() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("", "container", "queue", "table", "hub", "pics", "Pics", "$web", "..", "a--b", "\u212Aey");
        for (int round = 0; round < 2_000; round++) {
            String text = random.ints(random.nextInt(4), 0, parts.size()).mapToObj(part -> "/" + parts.get(part))
                    .collect(Collectors.joining("", "account/photos", ""));
            try {
                GrantScope scope = GrantScope.parse(text);
                assertEquals(text.toLowerCase(Locale.ROOT), scope.toString());
                assertTrue(scope.toString().matches("account/photos(/[a-z]+/[$a-z]+)?"), text);
            } catch (ApiException refused) {
                assertEquals(400, refused.status());
            }
        }
    }
}
