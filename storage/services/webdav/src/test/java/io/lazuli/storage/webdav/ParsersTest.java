package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.namespace.QName;
import org.junit.jupiter.api.Test;

/** The parsers of the header If, of paths and of XML, on generated input. */
class ParsersTest {

    private static final int ROUNDS = 1_000;
    private static final List<String> PIECES =
            List.of("a", "Z", " ", "%", "+", "#", "?", "&", "<", ">", "\"", "'", "]]>", "ü", "🙂",
                    "\r", "\n", "\t", "\\", ".x", ";");

    private final Random random = seeded();

    private static Random seeded() {
        return new Random(TestSeed.get());
    }

    @Test
    void anIfHeaderIsReadAsItWasWritten() {
        for (int round = 0; round < ROUNDS; round++) {
            IfHeader header = ifHeader();
            assertEquals(header, IfHeader.parse(write(header)));
        }
    }

    @Test
    void aDamagedIfHeaderIsRefusedOrHasNoEmptyList() {
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder text = new StringBuilder(write(ifHeader()));
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(3), pick(List.of("", "(", ")", "<", ">", "[", "]", "\"", "Not")));
            try {
                IfHeader parsed = IfHeader.parse(text.toString());
                assertFalse(parsed.alternatives().isEmpty());
                assertTrue(parsed.alternatives().stream().noneMatch(list -> list.conditions().isEmpty()));
            } catch (DavException refused) {
                assertEquals(400, refused.status());
            }
        }
        for (String text : List.of("", "()", "(Not)", "(Not Not <a>)", "<a>", "<a> <b> (<c>)", "(<a>) <b>", "(<a>", "(<a>) x",
                "(<a>)".repeat(IfHeader.MAX_CONDITIONS + 1))) {
            assertThrows(DavException.class, () -> IfHeader.parse(text), text);
        }
    }

    @Test
    void anIfHeaderHoldsIfAllOfOneListHolds() {
        Function<String, IfHeader.State> states = address -> address.equals("/other") ? IfHeader.State.NOTHING
                : new IfHeader.State(Optional.of("\"1\""), Set.of("t:1"));
        Map.of("(<t:1> [\"1\"])", true, "(<t:1> [\"2\"])", false, "(<t:2>) (Not <DAV:no-lock>)", true, "(Not <t:1>)", false,
                "</other> (<t:1>)", false, "</other> (Not [\"1\"])", true,
                "</other> (<t:1>) </this> (<t:1>)", true, "([1])", true)
                .forEach((text, holds) -> assertEquals(holds, IfHeader.parse(text).holds(states), text));
    }

    @Test
    void aPathIsReadAsItWasWrittenAlsoWithRawBytes() {
        for (int round = 0; round < ROUNDS; round++) {
            DavPath path = DavPath.ROOT;
            for (int depth = random.nextInt(6); depth > 0; depth--) {
                path = path.child(pick(PIECES) + text());
            }
            assertEquals(path, DavPath.parse(path.href(path.equals(DavPath.ROOT) || random.nextBoolean())));
        }
        assertEquals("ü", DavPath.parse(new String("/a/b/ü".getBytes(UTF_8), StandardCharsets.ISO_8859_1)).name());
    }

    @Test
    void aPropertyIsReadAsItWasStored() {
        for (int round = 0; round < ROUNDS / 4; round++) {
            Xml property = element(2);
            Map<String, String> metadata = FileMetadata.withProperties(Map.of(), List.of(property)).orElseThrow();
            assertEquals(Map.of(property.name(), property), FileMetadata.properties(metadata));
        }
    }

    @Test
    void xmlThatIsTooDeepTooWideOrOfAnotherVersionIsRefused() {
        for (String text : List.of("<a>".repeat(Xml.MAX_DEPTH + 1) + "</a>".repeat(Xml.MAX_DEPTH + 1), "<:a/>", "<b:a/>",
                "<a>" + "<b/>".repeat(Xml.MAX_ELEMENTS) + "</a>", "<?xml version='1.1'?><a/>", "<!DOCTYPE a><a/>", "")) {
            assertEquals(400, assertThrows(DavException.class, () -> Xml.parse(text.getBytes(UTF_8)), text).status());
        }
    }

    private IfHeader ifHeader() {
        boolean tagged = random.nextBoolean();
        return new IfHeader(Stream.generate(() -> new IfHeader.Alternative(tagged ? "http://h/(a),[" + random.nextInt(3) : "",
                Stream.generate(() -> random.nextBoolean()
                        ? new IfHeader.Condition(random.nextBoolean(), true, "urn:Not(" + random.nextInt(9))
                        : new IfHeader.Condition(random.nextBoolean(), false, pick(List.of("\"a\"", "W/\"b\"", "\"]) <\""))))
                        .limit(1 + random.nextInt(3)).toList())).limit(1 + random.nextInt(4)).toList());
    }

    private String write(IfHeader header) {
        StringBuilder text = new StringBuilder();
        String resource = "";
        for (IfHeader.Alternative list : header.alternatives()) {
            text.append(list.resource().equals(resource) ? "" : "<" + list.resource() + ">").append(blank()).append('(');
            resource = list.resource();
            for (IfHeader.Condition condition : list.conditions()) {
                text.append(blank()).append(condition.negated() ? pick(List.of("Not", "not")) + blank() : "")
                        .append(condition.isToken() ? "<" + condition.value() + ">" : "[" + condition.value() + "]");
            }
            text.append(blank()).append(')').append(blank());
        }
        return text.toString();
    }

    private Xml element(int levels) {
        List<Xml> children = Stream.generate(() -> element(levels - 1)).limit(levels == 0 ? 0 : random.nextInt(3)).toList();
        Map<QName, String> attributes = new HashMap<>();
        IntStream.range(0, random.nextInt(3)).forEach(count -> attributes.put(name(), text()));
        return new Xml(name(), attributes, children, Stream.generate(this::text).limit(children.size() + 1L).toList());
    }

    private QName name() {
        return new QName(pick(List.of("", Xml.DAV, "x:a", "x:<&\"", XMLConstants.XML_NS_URI)), pick(List.of("a", "b", "größe")));
    }

    private String text() {
        return Stream.generate(() -> pick(PIECES)).limit(random.nextInt(4)).collect(Collectors.joining());
    }

    private String blank() {
        return pick(List.of("", " ", " \t"));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
