package io.lazuli.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventsCommandTest {

    private static final String ALL = "GET /events?maxResults=1000&after=";
    private static final String REFUSAL = "{\"error\":{\"code\":\"No\",\"message\":\"%s\"}}";

    @AutoClose
    private final StubAdmin admin = new StubAdmin();

    @Test
    void theNewestAreToldOldestFirstAndAsPlainText() {
        admin.answers(ALL + 0, 200, page(null, 3, 2, 1));
        List<String> lines = run("-n 2").out().lines().toList();
        assertEquals(List.of("info     Role shop/web2 grew  [2J", "info     Role shop/web3 grew  [2J"),
                lines.stream().map(line -> line.substring("2030-01-31 14:00:00  ".length())).toList());
        assertEquals(List.of("2", "3"), ids("--json --since 1970-01-03T00:00Z"));
    }

    @Test
    void aRoleIsToldFromThoseWhoseNamesBeginAlike() {
        admin.answers("GET /events?subject=shop&maxResults=1000&after=0", 200, page(null, 11, 1));
        assertEquals(List.of("1"), ids("shop/web1 --json"));
        assertTrue(run("shop/web").err().contains("No events of 'shop/web'."));
        assertTrue(run("shop/web/0").err().contains("neither NAME nor NAME/ROLE"));
        assertTrue(run("-n -1").err().contains("0 or more"));
    }

    /** The second page fails once. It comes from a node of an earlier release, which repeats what was told. */
    @Test
    void followingHasNoGapAndNoRepeatThroughAnOutageAndEndsWithARefusal() {
        String secondPage = "GET /events?marker=4&maxResults=1000&after=2";
        admin.answers(ALL + 0, 200, page(null, 2, 1)).answers(ALL + 2, 200, page("4", 6, 5))
                .answers(secondPage, 503, REFUSAL.formatted("no leader")).answers(ALL + 6, 401, REFUSAL.formatted("revoked"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                if (toString(UTF_8).contains("no leader")) {
                    admin.answers(secondPage, 200, page("1", 4, 3, 2));
                }
            }
        };
        assertEquals(1, Main.run(new Console(new PrintStream(out), new PrintStream(err), false, 80),
                "--endpoint", admin.url(), "events", "-f", "-n", "0", "--json"));
        assertEquals(List.of(3, 4, 5, 6), out.toString(UTF_8).lines().map(line -> ApiJson.tree(line).get("id").asInt()).toList());
        assertTrue(err.toString(UTF_8).contains("revoked"), err::toString);
        assertFalse(admin.requests().toString().contains("marker=1"), "nothing older is read");
    }

    private List<String> ids(String words) {
        return ApiJson.tree(run(words).out()).findValuesAsText("id");
    }

    private Terminal.Output run(String words) {
        return new Terminal(Map.of()).run("--endpoint " + admin.url() + " events " + words);
    }

    /** An event's id is also its day. */
    private static String page(String nextMarker, int... ids) {
        return IntStream.of(ids).mapToObj(id -> """
                {"id":%d,"atMillis":%d,"severity":"info","kind":"deployment","action":"autoscaled","subject":"shop",
                "message":"Role shop/web%d grew\\n\\u001b[2J"}""".formatted(id, id * 86_400_000L, id))
                .collect(Collectors.joining(",", "{\"events\":[",
                        nextMarker == null ? "]}" : "],\"nextMarker\":\"" + nextMarker + "\"}"));
    }
}
