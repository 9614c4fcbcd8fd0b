package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every test runs in {@code mvn verify}, among the promises, or in one area of one shard. This reads the sources and poms of all
 * modules.
 */
class EveryTestRunsTest {

    private static final Path ROOT = Path.of("../..");
    /** {@code .ci/run} looks no deeper either. */
    private static final int MODULE_DEPTH = 3;
    /** It tests a cloud that a person names. */
    private static final String OF_GIVEN_ENDPOINT = "GivenEndpointConformanceTest";
    /** These start a cloud in {@code mvn verify}. */
    private static final Set<String> CLOUDS_OF_VERIFY =
            Set.of("DeclarationsTest", "RunningServicesTest", "RightsTest", "TutorialIT", "DemoIT");
    private static final String PROMISES = "PROMISES";
    private static final Pattern HAS_TESTS =
            annotation("Test|OverProtocols|OverHttp1|ParameterizedTest|RepeatedTest|TestFactory|ArchTest|Nested");
    /** A condition on the operating system is allowed: it says what a test needs. */
    private static final Pattern GATE =
            annotation("Disabled|ArchIgnore|(En|Dis)abledIf(SystemPropert(y|ies)|EnvironmentVariables?)?");
    private static final Pattern ASSUMED_PROPERTY =
            Pattern.compile("\\bassum\\w+\\([^;]*(\"lazuli\\.|Boolean\\.getBoolean|System\\.getenv\\(\"LAZULI)");
    /** Such a test would be skipped also in CI, and no list would name it. */
    private static final Pattern UNLISTED_SKIP = Pattern.compile("Assumptions\\.(assumeTrue|assumingThat|abort)\\b");
    /** Any tag takes a test out of {@code mvn verify}. */
    private static final Pattern OTHER_TAG = Pattern.compile("^\\s*@Tags?\\((?!Area\\.|\"long\")", Pattern.MULTILINE);
    private static final Pattern UNFIXED_SEED = Pattern.compile(
            "(?i:seed) = .*(System\\.(nanoTime|currentTimeMillis)|Random\\(\\)|Random\\.current)|Random\\(System\\.");
    private static final Pattern LEAVES_OUT =
            Pattern.compile("<(exclude>[^<]*(Test|IT)\\b|skipTests>|skipITs>|excludesFile>|excludedGroups>)");

    private static final Map<Path, List<TestSource>> SOURCES_BY_MODULE = new HashMap<>();

    private static Pattern annotation(String names) {
        return Pattern.compile("^\\s*@([a-z.]+\\.)?(" + names + ")\\b", Pattern.MULTILINE);
    }

    @BeforeAll
    static void readSources() throws IOException {
        for (Path module : modulesWithTests()) {
            List<TestSource> sources = new ArrayList<>();
            for (Path file : files(module)) {
                sources.add(new TestSource(file.getFileName().toString().replace(".java", ""), Files.readString(file)));
            }
            SOURCES_BY_MODULE.put(module, sources);
        }
        assertFalse(SOURCES_BY_MODULE.isEmpty());
    }

    @Test
    void theTestsOfEveryModuleAreFound() {
        assertEquals(List.of(), MavenModule.all().stream().map(MavenModule::directory)
                .filter(module -> Files.isDirectory(tests(module)) && !SOURCES_BY_MODULE.containsKey(module)).toList());
    }

    @Test
    void noTestIsLeftOutOfBothForms() throws IOException {
        String rootPom = Files.readString(ROOT.resolve("pom.xml"));
        List<String> problems = new ArrayList<>();
        for (Path module : SOURCES_BY_MODULE.keySet()) {
            String pom = pomOf(module);
            if (!rootPom.contains("<module>" + ROOT.relativize(module) + "</module>")) {
                problems.add(module + " is not a module of the build");
            }
            if (LEAVES_OUT.matcher(rootPom + pom).find()) {
                problems.add(module + " leaves tests out by its pom; give them the tag of an area instead");
            }
            if ((rootPom + pom).contains("rerunFailingTestsCount")) {
                problems.add(module + " gives tests a second try");
            }
            for (TestSource source : SOURCES_BY_MODULE.get(module)) {
                if (!source.name().equals(OF_GIVEN_ENDPOINT) && !runs(source, pom)) {
                    problems.add(source.name() + " of " + module + " is switched off, is skipped without @Needs,"
                            + " has a tag but no area, or the build does not look for a class of its name there");
                }
            }
        }
        assertEquals(List.of(), problems);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ATest  | true  | @Test
            ATest  | true  | @EnabledOnOs(OS.LINUX)
            ATest  | true  | @Tag(Area.STORE)
            ATest  | true  | @Tag("long")
            ATest  | false | @Tag("slow")
            ATest  | false | @Disabled
            ATest  | false | @EnabledIfSystemProperty(named = "a", matches = "b")
            AIT    | false | @Test
            ACheck | false | @Test
            """)
    void whatWouldNotRunIsNoticed(String name, boolean runs, String text) {
        assertEquals(runs, runs(new TestSource(name, text), "<project/>"));
    }

    @Test
    void eachTestWithACloudIsAPromiseOrInAnArea() throws IOException {
        Set<String> untagged = new TreeSet<>();
        for (Path module : SOURCES_BY_MODULE.keySet()) {
            // Classes of other modules only share their names with the clouds.
            if (pomOf(module).contains("<artifactId>lazuli-testing</artifactId>")) {
                TestSource.withCloud(SOURCES_BY_MODULE.get(module)).stream().filter(source -> !source.isWhollyTagged())
                        .forEach(source -> untagged.add(source.name()));
            }
        }
        assertEquals(new TreeSet<>(CLOUDS_OF_VERIFY), untagged, "the classes with a cloud and without @Tag(Area.…)");
    }

    @Test
    void aCloudBehindHelpersIsNoticed() {
        TestSource indirect = new TestSource("ATest", "Office office;");

        assertEquals(List.of(indirect), TestSource.withCloud(List.of(indirect, new TestSource("Office", "Clouds.start(3);"),
                new TestSource("Clouds", "TestCloud.start(nodes);"), new TestSource("BTest", "/** Unlike TestCloud. */"))));
    }

    @Test
    void noTestIsInTwoAreas() {
        assertEquals(List.of(), sources().filter(TestSource::hasOverlappingAreas).map(TestSource::name).toList());
    }

    /** In the texts, {@code /} ends a line, and {@code >} also indents the next one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | false | @Tag(Area.WEB)/class A>@Test
            true  | true  | @Tag(Area.WEB)/class A>@Nested>@Tag(Area.TLS)>class B
            true  | false | class A>@Nested>@Tag(Area.WEB)>class B>@Nested>@Order(1)>@Tag(Area.TLS)>class C
            true  | true  | class A>@Nested>@Tag(Area.WEB)>@Tag(Area.TLS)>class B
            false | false | class A>@Nested>@Tag(Area.WEB)>class B>@Nested>class C
            false | false | class A>@Nested>@Tag(Area.WEB)>class B>@ParameterizedTest
            true  | false | class A>@Nested>@Tag(Area.WEB)>class B>@Test>@Tag(Area.TLS)>void c
            false | false | class A
            """)
    void membersCanHaveAreasOfTheirOwn(boolean whollyTagged, boolean overlapping, String text) {
        TestSource source = new TestSource("ATest", text.replace("/", "\n").replace(">", "\n    "));

        assertEquals(whollyTagged, source.isWhollyTagged());
        assertEquals(overlapping, source.hasOverlappingAreas());
    }

    /** {@code .ci/run} looks for the tests of an area only in the files that name it. */
    @Test
    void noClassInheritsAnArea() {
        List<TestSource> tagged = sources().filter(source -> !source.areas().isEmpty()).toList();
        Pattern heir = Pattern.compile(
                tagged.stream().map(TestSource::name).collect(Collectors.joining("|", " (extends|implements) (", ")\\b")));

        assertEquals(List.of(), Stream.concat(tagged.stream().filter(source -> !source.isRunnable()),
                sources().filter(source -> heir.matcher(source.text()).find())).map(TestSource::name).toList());
    }

    @Test
    void eachAreaHasTestsAndTheManualListsItAndEachPromise() throws IOException, IllegalAccessException {
        Set<String> declared = new TreeSet<>();
        for (Field area : Area.class.getFields()) {
            assertEquals(area.getName().toLowerCase(Locale.ROOT), area.get(null));
            declared.add(area.getName());
        }
        assertEquals(declared, sources().flatMap(source -> source.areas().stream()).collect(Collectors.toSet()));

        String manual = Files.readString(ROOT.resolve("runtime/docs/internals/contributing.md"));
        assertEquals(List.of(), Stream.concat(declared.stream().map(area -> area.toLowerCase(Locale.ROOT)),
                sources().filter(source -> source.areas().contains(PROMISES)).map(TestSource::name))
                .filter(name -> !manual.contains("`" + name + "`")).toList(), "what contributing.md lacks");
    }

    @Test
    void eachAreaIsInExactlyOneShard() throws IOException {
        assertEquals(Stream.of(Area.class.getFields()).map(Field::getName).filter(area -> !area.equals(PROMISES))
                        .map(area -> area.toLowerCase(Locale.ROOT)).sorted().toList(),
                shards().stream().flatMap(words -> words.stream().skip(1)).sorted().toList(), "the areas in .ci/shards");
    }

    @Test
    void shardsAreNumberedInOrderAndCiRunsOneOfThem() throws IOException {
        List<String> names = shards().stream().map(List::getFirst).toList();
        String chosen = Files.readString(ROOT.resolve(".ci/shard")).strip();

        assertEquals(IntStream.rangeClosed(1, names.size()).mapToObj(number -> "shard-" + number).toList(), names);
        assertTrue(names.contains(chosen), ".ci/shard names " + chosen);
    }

    /** Two classes that run at the same time would overwrite each other's values. */
    @Test
    void noHelperKeepsAFixtureInAStaticField() {
        assertEquals(List.of(), sources().filter(TestSource::sharesStaticState).map(TestSource::name).toList(),
                "the helpers and base classes that need a @Fixture");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | Office | class Office>static Cloud cloud;
            true  | Office | class Office>private static Optional<Cloud> cloud = Optional.empty();
            true  | Office | class Office>static final AtomicReference<Cloud> CLOUD = new AtomicReference<>();
            true  | ATest  | abstract class ATest>protected static ActorTestKit kit;
            false | ATest  | class ATest>private static Cloud cloud;
            false | Office | class Office>static final int NODES = 3;
            false | Office | class Office>static Cloud start() {
            """)
    void aSharedStaticFieldIsNoticed(boolean shares, String name, String text) {
        assertEquals(shares, new TestSource(name, text.replaceFirst(">", "\n    ")).sharesStaticState());
    }

    @Test
    void seedsComeFromTestSeed() {
        assertEquals(List.of(), sources().filter(source -> UNFIXED_SEED.matcher(source.text()).find()).map(TestSource::name)
                .toList());
    }

    private static boolean runs(TestSource source, String pom) {
        String text = source.text();
        if (GATE.matcher(text).find() || ASSUMED_PROPERTY.matcher(text).find() || UNLISTED_SKIP.matcher(text).find()
                || (OTHER_TAG.matcher(text).find() && !source.isWhollyTagged())) {
            return false;
        }
        return !HAS_TESTS.matcher(text).find() || source.isAbstract() || source.name().endsWith("Test")
                || (source.name().endsWith("IT") && pom.contains("maven-failsafe-plugin"));
    }

    /** For each shard, its name and then its areas. */
    private static List<List<String>> shards() throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci/shards")).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split("\\s+"))).toList();
    }

    private static Stream<TestSource> sources() {
        return SOURCES_BY_MODULE.values().stream().flatMap(List::stream);
    }

    private static String pomOf(Path module) throws IOException {
        return Files.readString(module.resolve("pom.xml"));
    }

    private static List<Path> modulesWithTests() throws IOException {
        try (Stream<Path> directories = Files.find(ROOT, MODULE_DEPTH, (path, attributes) -> Files.isDirectory(tests(path)))) {
            return directories.toList();
        }
    }

    private static List<Path> files(Path module) throws IOException {
        try (Stream<Path> files = Files.walk(tests(module))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static Path tests(Path module) {
        return module.resolve("src/test/java");
    }
}
