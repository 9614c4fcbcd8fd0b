package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a client writes, a server reads. */
class EndpointTest {

    private enum Colour { RED, DARK_BLUE }

    private record Page(@InQuery(fallback = "10") @Range(min = 1, max = 99) Integer size, @InQuery List<String> tag) {}

    private record Note(String text, @Omittable Integer stars) {}

    private record Paint(
            @InPath String wall, @InQuery(name = "for") String whom, @InQuery Colour colour, @InQuery Page page,
            @InBody Note note) {}

    private static final Endpoint<Paint, Empty> PAINT =
            Endpoint.post("/walls/{wall}", Permission.OPERATE, Paint.class, Empty.class, "Paints a wall");

    private record Sent(String uri, byte[] body) implements RawRequest {

        @Override
        public String pathPart(String name) {
            return URI.create(uri).getPath().substring("/api/v1/walls/".length());
        }

        @Override
        public List<String> queryValues(String name) {
            return Stream.of(Objects.requireNonNullElse(URI.create(uri).getRawQuery(), "").split("&"))
                    .filter(pair -> pair.startsWith(name + "="))
                    .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8)).toList();
        }
    }

    @Test
    void anyTextArrivesAsItWasSent() {
        Random random = new Random(TestSeed.get());
        int[] characters = "a /?&=+%#;{}$\\\"ä😀".codePoints().toArray();
        Supplier<String> text = () -> random.ints(random.nextInt(1, 9), 0, characters.length)
                .mapToObj(index -> Character.toString(characters[index])).collect(Collectors.joining());
        for (int i = 0; i < 200; i++) {
            Paint sent = new Paint(text.get(), text.get(), Colour.DARK_BLUE, new Page(7, List.of(text.get(), "", text.get())),
                    new Note(text.get(), i));
            assertEquals(sent, RequestReader.read(Paint.class, new Sent(PAINT.uri(sent), PAINT.body(sent).orElseThrow())));
        }
    }

    @Test
    void whatIsNullIsNotSentAndReadsAsItsFallback() {
        Paint sent = new Paint("a", null, null, new Page(null, null), new Note("", null));

        assertEquals("/api/v1/walls/a", PAINT.uri(sent));
        assertEquals("{\"text\":\"\"}", new String(PAINT.body(sent).orElseThrow(), StandardCharsets.UTF_8));
        assertEquals(new Paint("a", null, null, new Page(10, List.of()), sent.note()), read("{\"text\":\"\"}"));
    }

    @Test
    void aFieldOfTheWrongTypeIsRefusedByItsName() {
        ApiException refused = assertThrows(ApiException.class, () -> read("{\"stars\":[]}"));

        assertEquals(400, refused.status());
        assertEquals("'stars' has a value of the wrong type", refused.getMessage());
    }

    private static Paint read(String body) {
        return RequestReader.read(Paint.class, new Sent("/api/v1/walls/a", body.getBytes(StandardCharsets.UTF_8)));
    }
}
