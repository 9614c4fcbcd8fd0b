package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.Terminal.Output;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which project the requests of a command name. */
class ProjectChoiceTest {

    @AutoClose
    private final StubAdmin node = new StubAdmin().answers("GET /whoami", 200, "{}");
    @AutoClose
    private final StubAdmin olderNode = new StubAdmin();
    private Terminal terminal;

    @BeforeEach
    void useAContext(@TempDir Path home) {
        terminal = new Terminal(Map.of("HOME", home.toString()));
        assertEquals(0, terminal.run("context add far --project shop --endpoint " + node.url()).status());
    }

    @Test
    void theOptionGoesBeforeTheProjectOfTheContext() {
        terminal.run("token list --context far");
        terminal.run("token list --context far --project mail");
        terminal.run("context use far --project news");
        terminal.run("token");

        assertEquals(List.of("GET /tokens?project=shop", "GET /tokens?project=mail", "GET /tokens?project=news"),
                node.requests().stream().filter(request -> !request.equals("GET /whoami")).toList());
        assertTrue(terminal.run("context list --json").out().contains("\"project\" : \"news\""));
    }

    @Test
    void aNodeThatWouldIgnoreTheProjectGetsNoRequest() {
        Output refused = terminal.run("stop cart --project shop --endpoint " + olderNode.url());
        terminal.run("token list --project shop --endpoint " + olderNode.url() + " --endpoint " + node.url());

        assertTrue(refused.err().contains("runs a version of Lazuli without projects"), refused.err());
        assertEquals(List.of("GET /whoami", "GET /whoami"), olderNode.requests());
        assertEquals(List.of("GET /whoami", "GET /tokens?project=shop"), node.requests());
    }

    @Test
    void anEmptyProjectDoesNotMeanDefault() {
        for (String option : List.of("--project=", "--project=Shop", "--project=a&project=b")) {
            Output refused = terminal.run("stop cart --context far " + option);
            assertTrue(refused.err().contains("the name of a project must have"), refused.err());
        }
        assertEquals(List.of(), node.requests());
    }
}
