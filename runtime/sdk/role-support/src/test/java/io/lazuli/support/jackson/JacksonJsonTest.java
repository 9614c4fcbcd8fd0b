package io.lazuli.support.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.support.json.Json;
import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JacksonJsonTest {

    private static final List<String> MEMBERS = List.of(
            "\"type\":\"Add\"", "\"type\":\"Secret\"", "\"t\\u0079pe\":\"Escaped\"", "\"type\":7", "\"type\":null",
            "\"type\":{\"type\":\"Inner\"}", "\"Type\":\"Upper\"", "\"list\":[{\"type\":\"Inner\"},[]]", "\"ä\":\"😀\"");
    private static final List<String> AROUND = List.of("%s", "%s", "\uFEFF%s\r\n", "[%s]", "%s{}", "%s x", "%.9s", "7", "");

    private final Json json = new JacksonJson(getClass().getClassLoader(), (role, key) -> null);

    @Test
    void theTypeOfACommandIsThatOfItsWholeObject() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 2_000; round++) {
            String members = random.ints(random.nextInt(4), 0, MEMBERS.size()).mapToObj(MEMBERS::get)
                    .collect(Collectors.joining(",", "{", "}"));
            String text = String.format(AROUND.get(random.nextInt(AROUND.size())), members);
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            assertEquals(outcome(() -> json.read(bytes, Object.class) instanceof Map<?, ?> object
                    && object.get(Json.TYPE) instanceof String type ? Optional.of(type) : Optional.empty()),
                    outcome(() -> json.typeOf(bytes)), text);
        }
    }

    private static Object outcome(Supplier<Optional<String>> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException refused) {
            return "refused";
        }
    }
}
