package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.signin.FormBrowser;
import io.lazuli.testing.Await;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Somebody with a home directory, who uses the command line and fills in the issuer's forms.
 *
 * @param cloud the options that name it
 */
public record Person(Path home, List<String> cloud) {

    public static final String PASSWORD = "a password of some length";

    private static final Pattern PROMPT = Pattern.compile("Open (\\S+) in a browser, and enter the code (\\S+)\n");

    public Output run(String... command) {
        return run(Map.of(), command);
    }

    Output run(Map<String, String> variables, String... command) {
        Map<String, String> all = new HashMap<>(variables);
        all.put("HOME", home.toString());
        return CommandLine.run(all, line(command));
    }

    /** Of a command that must succeed. */
    public String text(String... command) {
        Output output = run(command);
        assertEquals(0, output.status(), output.error());
        return output.text();
    }

    public void signIn(String name) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        CompletableFuture<Integer> login = CompletableFuture.supplyAsync(
                () -> CommandLine.run(said, said, Map.of("HOME", home.toString()), line("login")), Thread::startVirtualThread);
        Await.until("the code is shown", () -> login.isDone() || PROMPT.matcher(said.toString(StandardCharsets.UTF_8)).find());
        Matcher prompt = PROMPT.matcher(said.toString(StandardCharsets.UTF_8));
        assertTrue(prompt.find(), () -> said.toString(StandardCharsets.UTF_8));
        new FormBrowser().open(prompt.group(1)).submit("code", prompt.group(2)).signIn(name, PASSWORD).submit()
                .shows("go back to the command line");
        assertEquals(0, login.join(), () -> said.toString(StandardCharsets.UTF_8));
    }

    /** In which the command line keeps its tokens. */
    public Path loginFile() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(".config/lazuli/logins"))) {
            return files.filter(file -> file.toString().endsWith(".json")).findAny().orElseThrow();
        }
    }

    private String[] line(String... command) {
        return Stream.concat(Stream.of(command), cloud.stream()).toArray(String[]::new);
    }
}
