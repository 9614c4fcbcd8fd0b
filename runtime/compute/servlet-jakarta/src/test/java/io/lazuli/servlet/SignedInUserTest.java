package io.lazuli.servlet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.security.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SignedInUserTest {

    /** Texts, each with its form in JSON. */
    private static final List<List<String>> PARTS = List.of(List.of("a", "a"), List.of("ü😀", "ü😀"), List.of("é", "\\u00E9"),
            List.of("\"", "\\\""), List.of("\\", "\\\\"), List.of("\t", "\\t"), List.of("$1%", "$1%"), List.of("}", "}"),
            List.of("{\"typ\":\"groups\",\"val\":\"admin\"}", "{\\\"typ\\\":\\\"groups\\\",\\\"val\\\":\\\"admin\\\"}"));

    @Test
    void namesAndGroupsStayTheTextsThatTheyAre() {
        Random random = new Random(36);
        for (int round = 0; round < 500; round++) {
            List<List<String>> parts = random.ints(1 + random.nextInt(5), 0, PARTS.size()).mapToObj(PARTS::get).toList();
            String text = parts.stream().map(List::getFirst).collect(Collectors.joining());
            String escaped = parts.stream().map(List::getLast).collect(Collectors.joining());
            String json = Stream.of("name", "groups").map(type -> "{\"typ\":\"" + type + "\",\"val\":\"" + escaped + "\"}")
                    .collect(Collectors.joining(",", "{\"role_typ\":\"groups\",\"claims\":[", "]}"));
            assertEquals(Optional.of(new SignedInUser(text, List.of(text))), SignedInUser.of(Map.of(
                    "X-MS-CLIENT-PRINCIPAL-NAME", PercentCoding.encode(text),
                    "X-MS-CLIENT-PRINCIPAL", Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)))::get));
        }
    }

    @Test
    void aRequestWithoutTheHeadersHasNoUser() {
        assertEquals(Optional.empty(), SignedInUser.of(name -> null));
    }
}
