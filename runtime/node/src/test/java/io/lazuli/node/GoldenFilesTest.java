package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link StoredFormsTest} notices what it must. A change of a golden file stands for the opposite change of a class. */
class GoldenFilesTest {

    private static final String PREFIX = GoldenFilesTest.class.getName() + "$";
    private static final String UNTOLD = PREFIX + "Store#untold";

    enum Colour { RED, GREEN }

    enum Tier { HOT, COLD }

    enum Side { LEFT, RIGHT }

    record Line(Colour colour, long width) {}

    record Note(String title, Map<String, List<Line>> lines) {}

    sealed interface Event {}

    record Opened(String by) implements Event {}

    record Closed(boolean forGood) implements Event {}

    record Motto(String text) {}

    /** The ways in which the product stores types. */
    static final class Store {

        private static final ObjectMapper MAPPER = new ObjectMapper();

        Note note(String json) throws IOException {
            return read(json, Note.class);
        }

        <T> T read(String json, Class<T> type) throws IOException {
            return MAPPER.readValue(json, type);
        }

        <E extends Event> E event(String json, Class<E> type) throws IOException {
            return read(json, type);
        }

        Callable<Motto[]> mottos(String json) {
            return () -> new Document<>(Motto[].class).parse(json);
        }

        Object untold(String json, String type) throws IOException, ClassNotFoundException {
            return read(json, Class.forName(type));
        }

        Tier tier(int code) {
            return Tier.values()[code];
        }

        Stream<String> keys(Stream<Colour> colours) {
            return colours.map(Colour::name);
        }

        int notStored(Side side) {
            return switch (side) {
                case LEFT -> -1;
                case RIGHT -> 1;
            };
        }
    }

    record Document<T>(Class<T> type) {

        T parse(String json) throws IOException {
            return Store.MAPPER.readValue(json, type);
        }
    }

    @TempDir
    Path directory;

    @Test
    void aStoredTypeWithoutAGoldenFileIsFoundHoweverItIsRead() throws Exception {
        assertEquals(Stream.of("Closed", "Colour", "Motto", "Note", "Opened", "Tier").map(name -> PREFIX + name).toList(),
                problems(false, UNTOLD).stream().map(problem -> problem.split(" has no golden file")[0]).toList());
    }

    @Test
    void aDecoderWhoseClassCannotBeToldNeedsAReason() throws Exception {
        assertOne(UNTOLD + " decodes a class that cannot be told", problems(true));
    }

    @Test
    void aGoldenFileHasEachFieldAndConstantAndWhatTheMapperWrites() throws Exception {
        problems(true, UNTOLD);

        assertEquals(List.of(), problems(false, UNTOLD));
        assertEquals("""
                .title String
                .lines{key} String
                .lines{}[].colour "RED"
                .lines{}[].colour "GREEN"
                .lines{}[].width long
                sample {"title":"title","lines":{"lineskey":[{"colour":"RED","width":5}]}}
                """, Files.readString(fileOf("Note")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Note   | width      | length     | no longer has [.lines{}[].length long]
            Note   | width long | width int  | no longer has [.lines{}[].width int]
            Note   | GREEN      | BLUE       | no longer has [.lines{}[].colour "BLUE"]
            Note   | :5         | :"wide"    | cannot read
            Note   | :5         | :5.5       | turns
            Colour | GREEN      | BLUE       | no longer has [BLUE]
            Tier   | COLD 1     | COLD 2     | no longer has [COLD 2]
            """)
    void aChangedFormFailsAndIsNotWrittenOver(String type, String present, String former, String problem) throws Exception {
        problems(true, UNTOLD);
        String pinned = Files.readString(fileOf(type)).replace(present, former);
        Files.writeString(fileOf(type), pinned);

        assertOne(PREFIX + type + " " + problem, problems(true, UNTOLD));
        assertEquals(pinned, Files.readString(fileOf(type)));
    }

    @Test
    void anAddedComponentIsWrittenOnlyOnDemandAndTheEarlierSampleStays() throws Exception {
        problems(true, UNTOLD);
        Files.writeString(fileOf("Opened"), "sample {}\n");

        assertOne(PREFIX + "Opened has the new [.by String", problems(false, UNTOLD));
        assertEquals(List.of(), problems(true, UNTOLD));
        assertEquals(List.of(".by String", "sample {}", "sample {\"by\":\"by\"}"), Files.readAllLines(fileOf("Opened")));
    }

    @Test
    void aRemovedSubtypeLeavesAFileThatFails() throws Exception {
        problems(true, UNTOLD);
        Files.writeString(fileOf("Moved"), "sample {}\n");

        assertOne(fileOf("Moved").getFileName() + " pins a type that nothing reads", problems(true, UNTOLD));
    }

    @Test
    void anExemptionWithoutAUseFails() throws Exception {
        assertOne(PREFIX + "Side is not found", problems(true, UNTOLD, PREFIX + "Side"));
    }

    private static void assertOne(String start, List<String> problems) {
        assertTrue(problems.size() == 1 && problems.getFirst().startsWith(start), problems.toString());
    }

    private List<String> problems(boolean write, String... exempt) throws IOException, ReflectiveOperationException {
        List<CompiledClass> classes = Stream.of(GoldenFilesTest.class.getDeclaredClasses())
                .map(type -> CompiledClass.read(Path.of("target/test-classes"), type.getName())).toList();
        return new GoldenFiles(directory, write).problems(new StoredTypes(classes, Set.of(exempt)));
    }

    private Path fileOf(String type) {
        return directory.resolve("node.GoldenFilesTest." + type + ".txt");
    }
}
