package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.Terminal.Output;
import io.lazuli.cli.admin.AdminUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command line makes of input as people type and save it. */
class MistakesTest {

    @TempDir
    private Path directory;
    private final StubAdmin admin = new StubAdmin();
    private final Terminal terminal = new Terminal(Map.of());

    @AfterEach
    void stop() {
        admin.close();
    }

    @ParameterizedTest
    @CsvSource({
        "stauts,status", "queue craete,create", "node drian node-1,drain", "ps --jsno,--json", "ps --stagde=true,--staged"})
    void aTypingErrorGetsASuggestion(String line, String meant) {
        Output output = lazuli(line);
        assertEquals(2, output.status());
        assertTrue(output.err().contains("; did you mean '" + meant + "'?"), output.err());
    }

    @Test
    void withJsonAnErrorIsOneObjectOnStandardError() {
        admin.answers("DELETE /queues/q", 404, "{\"error\":{\"code\":\"QueueNotFound\",\"message\":\"no q\"}}");
        assertEquals(new Output(1, "", "{\"error\":{\"code\":\"QueueNotFound\",\"message\":\"no q\"}}\n"),
                lazuli("queue delete q --json"));
        assertEquals(new Output(2, "", "{\"error\":{\"code\":\"InvalidCommandLine\",\"message\":\"Unknown option: '--fly'\"}}\n"),
                lazuli("ps --fly --json"));
        assertTrue(lazuli("deploy nothing --json").err().startsWith("{\"error\":{\"code\":\"CommandFailed\""));
    }

    @ParameterizedTest
    @CsvSource({
        "host:1,http://host:1", "host,http://host:10080", "10.0.0.1:2/,http://10.0.0.1:2", "[::1]:2,http://[::1]:2",
        "HTTPS://host,https://host", "http://host:1/api/v1/,http://host:1", "https://host/lazuli,https://host/lazuli"})
    void anEndpointIsCompleted(String typed, String url) {
        assertEquals(url, AdminUrl.parse(typed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:99999", "ftp://127.0.0.1", "http:/127.0.0.1", "http://", ":10080"})
    void whatIsNoEndpointIsRefusedInOneLine(String typed) {
        assertEquals(new Output(1, "",
                        "lazuli: '" + typed + "' is not the URL of an admin endpoint, for example http://host:10080\n"),
                terminal.run("ps --endpoint " + typed));
    }

    @Test
    void aMisspeltSettingIsSetWithAWarning() {
        admin.answers("GET /deployments/shop", 200, "{\"packageDigest\":\"ab\"}")
                .answers("GET /deployments/shop/history", 200, "{}")
                .answers("GET /packages/ab/settings", 200, "{\"roles\":{\"web\":[\"greeting\"],\"program\":[]}}");
        List<String> warnings = lazuli("set shop web.greting=a web.greeting=b web.instnaces=2 web.memory=1G program.TZ=UTC")
                .err().lines().filter(line -> line.startsWith("lazuli: warning: the package")).toList();
        assertEquals(2, warnings.size(), warnings.toString());
        assertTrue(warnings.getFirst().endsWith("did you mean 'greeting'?"), warnings.getFirst());
        assertTrue(warnings.getLast().endsWith("'set NAME web.instances=VALUE'"), warnings.getLast());
        assertTrue(admin.requests().toString().contains("web.greting=a"), admin.requests().toString());
    }

    @Test
    void aFileInUtf16IsReadOrItsEncodingIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("text"), "currency €", StandardCharsets.UTF_16);
        lazuli("prices set " + file);
        assertEquals(List.of("POST /prices {\"sheet\":\"currency €\"}"), admin.requests());
        assertEquals("lazuli: " + file + " is in UTF-16BE; save it as UTF-8\n", lazuli("demo " + file).err());
    }

    @Test
    void everyQueueCommandStaysInTheAccountThatItNames() {
        admin.answers("GET /accounts/shop/queues", 200, "{\"queues\":[{\"name\":\"q-poison\",\"approximateMessageCount\":1}]}");
        for (String command : List.of("list", "create q", "delete q", "put q x", "get q", "peek q", "poison q", "requeue q")) {
            lazuli("queue " + command + " --account shop");
        }
        assertEquals(10, admin.requests().size(), admin.requests().toString());
        admin.requests().forEach(request -> assertTrue(request.matches("[A-Z]+ /accounts/shop/queues.*"), request));
    }

    @Test
    void bashCompletesCommandsAndOptions() throws Exception {
        Path script = Files.writeString(directory.resolve("completion"), terminal.run("completion bash").out());
        assertEquals("queue", completed(script, "que"));
        assertEquals("--account", completed(script, "queue peek --acc"));
        assertFalse(completed(script, "re").contains("rehearse"));
    }

    private static String completed(Path script, String line) throws Exception {
        Process bash = new ProcessBuilder("bash", "-c", """
                source "$0"; COMP_LINE="lazuli $1"; COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                _complete_lazuli; echo "${COMPREPLY[@]}"
                """, script.toString(), line).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private Output lazuli(String line) {
        return terminal.run(line + " --endpoint " + admin.url());
    }
}
