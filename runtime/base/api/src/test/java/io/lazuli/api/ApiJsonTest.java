package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiJsonTest {

    private record Reply(
            String name, int count, boolean on, List<String> items, Map<String, String> tags, @Nullable String leader,
            @Omittable List<String> urls) {}

    @Test
    void theReplyOfAnOlderNodeReadsWithEmptyFields() {
        assertEquals(new Reply("", 0, false, List.of(), Map.of(), null, null), ApiJson.read("{}", Reply.class));
    }

    @Test
    void theReplyOfANewerNodeReadsWithoutItsNewFields() {
        assertEquals("a", ApiJson.read("{\"later\":{\"x\":[1]},\"name\":\"a\"}", Reply.class).name());
    }
}
