package io.lazuli.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the {@link Transcript}s in {@code src/test/golden}, which a released command line gave. With
 * {@code -Dlazuli.golden.write} it keeps their commands and answers and writes the rest anew, for new commands.
 */
class ReleasedBehaviourTest {

    private static final Path GOLDEN = Path.of("src/test/golden");
    private static final String ERASE_LINE = "\r" + (char) 0x1B + "[K";
    private static final int COLUMNS = 1_000;

    @TempDir
    private Path directory;
    private ReplayedCloud cloud;
    private final TimeZone zoneOfMachine = TimeZone.getDefault();

    @BeforeEach
    void start() throws IOException {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        cloud = new ReplayedCloud();
        // The recorded digests are those of these texts.
        for (String name : List.of("shop.zip", "shop-2.zip", "broken.zip", "mail.zip", "cart.jar", "note.txt", "prices.txt",
                "rules.json")) {
            Files.writeString(directory.resolve(name), name);
        }
    }

    @AfterEach
    void stop() {
        cloud.close();
        TimeZone.setDefault(zoneOfMachine);
    }

    @TestFactory
    Stream<DynamicTest> commandsAskAndPrintWhatTheReleasedOnesDid() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            return files.sorted().toList().stream().map(file -> dynamicTest(file.getFileName().toString(), () -> check(file)));
        }
    }

    private void check(Path file) throws IOException {
        List<String> expected = new ArrayList<>();
        List<String> actual = new ArrayList<>();
        for (Transcript transcript : Transcript.parseAll(Files.readString(file))) {
            expected.add(transcript.text());
            actual.add(play(transcript).text());
        }
        if (Boolean.getBoolean("lazuli.golden.write")) {
            Files.writeString(file, String.join("\n", actual));
        }
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(expected.get(i), actual.get(i));
        }
    }

    /** On a terminal, because elsewhere the clock decides which progress is shown. */
    private Transcript play(Transcript transcript) {
        cloud.play(transcript.exchanges());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), true, COLUMNS);
        List<String> words = new ArrayList<>();
        Stream.of(transcript.command().split(" ")).forEach(word -> words.add(word.replace("{dir}", directory.toString())));
        words.add(words.contains("--") ? words.indexOf("--") : words.size(), "--endpoint=" + cloud.url());
        int status = Main.run(console, Map.of("HOME", directory.toString()), words.toArray(String[]::new));

        List<String> output = new ArrayList<>(marked("1", out.toString(UTF_8)));
        for (String part : err.toString(UTF_8).split(ERASE_LINE.replace("[", "\\["))) {
            output.addAll(part.startsWith("[") ? List.of() : marked(part.endsWith("\n") ? "2" : "~", part));
        }
        output.add("= " + status);
        return new Transcript(transcript.comments(), transcript.command(), cloud.played(), output);
    }

    /** Durations and ages come from the clock. */
    private List<String> marked(String word, String text) {
        String timeless = cloud.masked(text).replace(directory.toString(), "{dir}").replace("\r", "{cr}")
                .replaceAll("(?m)^ +\\d+\\.\\d s  ", "{seconds}  ").replaceAll("measured to \\d+ ms", "measured to {n} ms")
                .replaceAll("which is \\d+[smhd] ago", "which is {age} ago")
                .replaceAll("\\d+[smhd] ago\\b", "{age} ago").replaceAll("next in \\d+[smhd]", "next in {age}")
                .replaceAll("(?m)^(\\S+/\\d+ +(?:\\S+ +){4})\\d+[smhd]\\b *", "$1{age}  ").replace("{age}  \n", "{age}\n");
        return timeless.lines().map(line -> line.isEmpty() ? word : word + " " + line).toList();
    }
}
