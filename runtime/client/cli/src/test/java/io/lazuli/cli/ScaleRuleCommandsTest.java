package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ScaleRuleCommandsTest {
    private static final String AUTO = "POST /deployments/shop/roles/web/auto-scale";
    private static final String SET = "POST /deployments/shop/config";
    private static final String UPDATING = "{\"effect\":\"updating\",\"version\":2}";
    private static final String AT_ZERO = "shop/web follows its scale rule (0 to 5 instances) and is at zero until it is needed.";
    private static final String TARGETS = "It goes by 20 requests under way per instance, and shrinks after 5m.";
    private static final String PAUSED = "shop/web has a count that was set by hand, which pauses its scale rule "
            + "(0 to 5 instances). 'lazuli scale shop web --auto' resumes it.";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @AutoClose
    private final StubAdmin admin = new StubAdmin()
            .answers("GET /deployments/shop", 200, shop("following"))
            .answers("GET /instances?deployment=shop", 200, "{\"instances\":[]}")
            .answers("GET /deployments/shop/history", 200, """
                    {"current":2,"versions":
                    [{"version":2,"cause":"set","packageDigest":"ab","outcome":"succeeded","error":""}]}""")
            .answers("GET /role-keys", 200, "{\"keys\":[\"resources.memory\",\"scale.max\",\"scale.min\"]}")
            .answers("GET /deployments/shop/config", 200, """
                    {"version":1,"settings":[{"role":"web","key":"scale.min","source":"package","value":"0.5"}]}""")
            .answers(AUTO, 202, UPDATING)
            .answers(SET, 202, UPDATING);

    @Test
    void autoSendsTheGivenKeysAndTellsTheRule() {
        assertEquals(0, lazuli("scale", "shop", "web", "--auto", "--min", "0", "--cpu-percent", "", "--timetable",
                "Mon 08:00-09:00 = 2", "--timetable", "Tue 08:00-09:00 = 3"), err::toString);

        assertEquals("{\"min\":\"0\",\"cpu-percent\":\"\",\"timetable\":\"Mon 08:00-09:00 = 2; Tue 08:00-09:00 = 3\"}",
                body(AUTO));
        assertEquals(List.of(AT_ZERO, TARGETS), lines());
    }

    @Test
    void aRuleThatIsResumedWithoutAnUpdateIsToldToo() {
        admin.answers(AUTO, 200, "{\"effect\":\"unchanged\",\"version\":1}");

        assertEquals(0, lazuli("scale", "shop", "web", "--auto"), err::toString);
        assertEquals(List.of(AT_ZERO, TARGETS), lines());
    }

    @Test
    void withJsonTheOutputIsOnlyTheDeployment() {
        assertEquals(0, lazuli("scale", "shop", "web", "--auto", "--max", "5", "--json"), err::toString);
        assertEquals(ApiJson.tree(shop("following")), ApiJson.tree(out.toString(StandardCharsets.UTF_8)));
    }

    @Test
    void aMixOfCountAndRuleIsRefusedBeforeAnythingIsSent() {
        assertEquals(1, lazuli("scale", "shop", "web=3", "--auto"));
        assertEquals(1, lazuli("scale", "shop", "web", "mail", "--auto"));
        assertEquals(1, lazuli("scale", "shop", "web", "--max", "3"));

        assertEquals(List.of(), admin.requests());
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("--max belongs to a scale rule"), err::toString);
    }

    @Test
    void aCloudWithoutRulesIsNamedAsTheCause() {
        assertEquals(1, lazuli("scale", "shop", "mail", "--auto"));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("knows no scale rules"), err::toString);
    }

    @Test
    void aCountSaysThatItPausesTheRule() {
        admin.answers("POST /deployments/shop/scale", 200, shop("paused"));

        assertEquals(0, lazuli("scale", "shop", "web=0", "--no-wait"), err::toString);
        assertEquals(PAUSED, lines().getFirst());
    }

    @Test
    void psTellsTheModeAndAdvisesNoCount() {
        for (String mode : List.of("following", "paused", "held")) {
            admin.answers("GET /deployments/shop", 200, shop(mode));
            assertEquals(0, lazuli("ps", "shop"), err::toString);
        }
        assertEquals(List.of(AT_ZERO, PAUSED, "shop/web is held at zero by a budget, in spite of its scale rule "
                + "(0 to 5 instances). 'lazuli budget list' shows it."), lines());
    }

    @Test
    void statusListsTheRolesWithARule() {
        admin.answers("GET /troubles", 200, "{\"troubles\":[]}")
                .answers("GET /deployments", 200, "{\"deployments\":[" + shop("paused") + "]}")
                .answers("GET /status", 200, """
                        {"cloud":"c","ready":true,"nodes":[],"groups":[{"group":0,"leader":"a","replicas":[]}],"problems":[]}""");

        assertEquals(0, lazuli("status"), err::toString);
        assertEquals(PAUSED, lines().getLast());
        out.reset();
        assertEquals(0, lazuli("status", "--json"), err::toString);
        JsonNode role = ApiJson.tree(out.toString(StandardCharsets.UTF_8)).at("/scaledRoles/0");
        assertEquals("web paused", role.path("role").asText() + " " + role.at("/scaling/mode").asText());
    }

    @Test
    void setTakesKeysOfBlocksAndLeavesSettingsWithSuchNames() {
        assertEquals(0, lazuli("set", "shop", "web.scale.max=5", "web.resources.memory=1G", "web.scale.min=0.7",
                "web.scale.factor=2", "--key", "resources.cpu=2", "--key", "scale.queue=q"), err::toString);

        JsonNode sent = ApiJson.tree(body(SET));
        assertEquals("[\"web.resources.cpu=2\",\"scale.queue=q\",\"web.scale.max=5\",\"web.resources.memory=1G\"]",
                sent.get("keys").toString());
        assertEquals("[\"web.scale.min=0.7\",\"web.scale.factor=2\"]", sent.get("settings").toString());
    }

    private static String shop(String mode) {
        return """
                {"name":"shop","packageDigest":"ab","roles":[{"name":"web","kind":"web","instances":0,"ready":0,"scaling":
                {"mode":"%s","rule":{"min":0,"max":5,"requestsPerInstance":20,"shrinkAfterMillis":300000},"decisions":[]}}]}"""
                .formatted(mode);
    }

    private String body(String route) {
        return admin.requests().stream().filter(request -> request.startsWith(route)).findFirst().orElseThrow().split(" ", 3)[2];
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private int lazuli(String... words) {
        Console console = new Console(new PrintStream(out), new PrintStream(err), false, 80);
        return Main.run(console, Stream.concat(Stream.of("--endpoint", admin.url()), Stream.of(words)).toArray(String[]::new));
    }
}
