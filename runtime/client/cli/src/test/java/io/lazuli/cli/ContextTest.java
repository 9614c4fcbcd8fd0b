package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.Terminal.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ContextTest {

    @TempDir
    private Path home;
    private final StubAdmin far = new StubAdmin().answers("GET /queues", 200, "{}").answers("DELETE /queues/q", 200, "{}");
    private Terminal terminal;
    private Path file;

    @BeforeEach
    void useAContext() {
        terminal = new Terminal(Map.of("HOME", home.toString(), "LAZULI_ADMIN_TOKEN", "of-another-cloud"));
        file = home.resolve(".config/lazuli/contexts.json");
        assertEquals(0, terminal.run("context add far --token hush --endpoint " + far.url()).status());
        assertEquals(0, terminal.run("context use far").status());
    }

    @AfterEach
    void stop() {
        far.close();
    }

    @Test
    void theCurrentContextIsNamedAndItsTokenIsSent() {
        assertEquals(new Output(0, "QUEUE  MESSAGES\n", "lazuli: context far (" + far.url() + ")\n"), terminal.run("queue list"));
        assertEquals("Bearer hush", far.lastAuthorization());
    }

    @Test
    void onlyItsOwnerSeesTheToken() throws IOException {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        for (String line : List.of("context", "context list", "context list --json")) {
            String out = terminal.run(line).out();
            assertTrue(out.contains(far.url()) && !out.contains("hush"), out);
        }
        Files.writeString(file, "{\"token\": hush}");
        assertEquals("lazuli: " + file + " is not valid JSON in line 1; correct or delete it\n", terminal.run("ps").err());
    }

    @Test
    void aCloudThatIsNamedGoesBeforeIt() {
        try (StubAdmin near = new StubAdmin().answers("GET /queues", 200, "{}")) {
            assertEquals(0, terminal.run("queue list --endpoint " + near.url()).status());
            assertEquals("Bearer of-another-cloud", near.lastAuthorization());
        }
        assertTrue(terminal.run("queue list --data " + home).err().contains("there is no cloud in " + home));
        Terminal withData = new Terminal(Map.of("HOME", home.toString(), "LAZULI_DATA", home.toString()));
        assertTrue(withData.run("queue list").err().contains("there is no cloud in " + home));
        assertEquals(2, terminal.run("queue list --context far --data " + home).status());
        assertEquals(List.of(), far.requests());
        assertEquals(0, withData.run("queue list --context far").status());
    }

    @Test
    void whatDestroysMustNameItsCloud() {
        for (String line : List.of(
                "queue delete q", "queue get q --delete", "rm shop", "account delete shop", "account roll-key shop 1",
                "blob rm a/b", "node remove node-1", "node replace node-1", "swap shop --discard",
                "account lifecycle shop --clear", "jobs stop shop/report", "maintenance shop on")) {
            Output refused = terminal.run(line);
            assertEquals(1, refused.status(), line);
            assertTrue(refused.err().contains("add '--context far'"), refused.err());
        }
        assertEquals(List.of(), far.requests());
        assertEquals(new Output(0, "", ""), terminal.run("queue delete q --context far"));
    }

    @Test
    void theseCommandsAndOptionsDestroy() {
        assertEquals(List.of(
                "swap --discard", "rollback --with-data",
                "stop", "jobs rm", "jobs stop", "dev", "rm", "account keys --off", "account roll-key", "account delete",
                "account lifecycle --set", "account lifecycle --clear", "queue delete", "queue get --delete", "blob rm",
                "workflow start --replace", "workflow cancel", "workflow terminate", "workflow suspend", "workflow restart",
                "workflow bulk terminate", "workflow purge", "workflow entity delete",
                "workflow hub create --retention", "workflow hub delete",
                "database import", "database end-session", "database password --roll", "database promote", "database delete",
                "database login remove", "database scratch --off", "database restart",
                "report rm", "report unschedule", "report page rm",
                "volume restore", "volume put", "volume delete", "volume failover", "builds stop", "registry remove",
                "toolchain remove", "toolchain official off", "mirror remove",
                "project set --sandbox", "project set --no-sandbox", "project set --network", "project set --no-network",
                "project uninvite", "project move", "project rm",
                "network egress", "network open --remove", "network close", "network share --remove", "token revoke", "grant rm",
                "user disable", "user reset", "user sign-out", "user rm", "device revoke", "group remove", "group rm",
                "client disable", "client roll-secret", "client rm", "provider rm",
                "issuer roll-keys --revoke", "issuer revoke-delegations", "mail rm",
                "secret rm", "key change --lost",
                "prices rm", "budget rm", "backup --schedule", "restore", "alert rm", "certs revoke", "certs rotate",
                "node revoke", "node remove", "node replace", "upgrade", "upgrade finish", "upgrade rollback"),
                destroying(new Main(CliServices.ALL, null, Map.of()).commandLine("completion")).toList());
    }

    private static Stream<String> destroying(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName().replaceFirst("lazuli ", "");
        Stream<String> own = Main.destroys(command.getCommand()) ? Stream.of(name) : command.getCommandSpec().options().stream()
                .filter(option -> Main.destroys(option.userObject())).map(option -> name + " " + option.longestName());
        return Stream.concat(own, command.getSubcommands().values().stream().flatMap(ContextTest::destroying));
    }

    @Test
    void upAndDownDoNothingUnderAContext() {
        Terminal withData = new Terminal(Map.of("HOME", home.toString(), "LAZULI_DATA", home.resolve("cloud").toString()));
        for (String command : List.of("up", "down")) {
            Output refused = withData.run(command + " --context far");
            assertEquals(1, refused.status());
            assertTrue(refused.err().contains("works on the cloud of this machine, but the context is far"), refused.err());
        }
        assertFalse(Files.exists(home.resolve("cloud")));
    }

    @Test
    void aRemovedContextIsNotCurrentAnyMore() throws IOException {
        assertEquals("lazuli: there is no context 'fra'; did you mean 'far'?\n", terminal.run("context rm fra").err());
        assertEquals("Removed far. The current context is local.\n", terminal.run("context rm far").out());
        assertFalse(Files.readString(file).contains("hush"));
    }
}
