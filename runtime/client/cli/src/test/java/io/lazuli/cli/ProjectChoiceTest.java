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
        assertEquals(List.of("GET /projects", "GET /whoami", "GET /whoami"), olderNode.requests());
        assertEquals(List.of("GET /whoami", "GET /tokens?project=shop"), node.requests());
    }

    @Test
    void theOptionKeepsACommandFromWhatAnotherProjectHas() {
        node.answers("GET /projects", 200, """
                {"projects": [{"name": "wiki", "deployments": ["cart"], "removedDeployments": ["old"], "accounts": ["pages"]}]}
                """);

        for (String command : List.of("rm cart", "rm old --purge", "scale cart web=0", "logs cart", "account roll-key pages 1",
                "queue delete jobs --account pages", "tag account/pages a=b")) {
            Output refused = terminal.run(command + " --context far --project shop");
            assertTrue(refused.err().contains("belongs to project 'wiki', not to 'shop'"), command + ": " + refused.err());
        }
        assertEquals(List.of("GET /projects"), node.requests().stream().distinct().toList());

        terminal.run("stop cart --context far --project wiki");
        terminal.run("stop cart --context far");
        assertEquals(List.of("GET /deployments/cart?project=wiki", "GET /deployments/cart?project=shop"),
                node.requests().stream().filter(request -> request.contains("/cart")).toList());
    }

    @Test
    void aCommandForTheWholeCloudRefusesTheOption() {
        for (String command : List.of("--project shop prices", "node drain node-1 --project shop", "key status --project shop")) {
            Output refused = terminal.run(command + " --context far");
            assertTrue(refused.err().contains("acts on the whole cloud"), command + ": " + refused.err());
        }
        assertEquals(List.of(), node.requests());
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
