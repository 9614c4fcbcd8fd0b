package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.GeneratedSecret;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code PhpCloneIT} runs the results. Here no script reaches a repository, because none has a real Composer. */
class PhpRecipeTest {

    private static final String CONSOLE = "bin/console=use Symfony\\Bundle\\FrameworkBundle\\Console\\Application";
    private static final String COMPOSER = "composer() { :; }\n";

    @TempDir
    Path directory;

    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            ^7.4|^8.0         # 8.4.1  # 9.0.0
            ^8.1 || ^8.2      # 8.2.0  # 8.0.30
            ~8.1              # 8.4.1  # 9.0.0
            ~8.1.0 || ~8.2.0  # 8.2.9  # 8.3.0
            >=8.1,<8.4        # 8.3.9  # 8.4.0
            >= 8.1, < 8.4     # 8.3.9  # 8.4.0
            >8.1              # 8.1.1  # 8.1.0
            8.2.*             # 8.2.20 # 8.3.0
            ^8.2@dev,!=8.2.1  # 8.3.0  # 9.0.0
            """)
    void theVersionFollowsComposersSyntax(String constraint, String fitting, String other) throws Exception {
        BuildPlan plan = plan(Optional.empty(), "index.php=", requiring(constraint));

        assertEquals(List.of(), plan.warnings());
        assertTrue(accepts(plan, fitting));
        assertFalse(accepts(plan, other));
    }

    @Test
    void aBuildCommandNeedsOnlyTheLowestVersion() throws Exception {
        BuildPlan plan = plan(Optional.of("make"), requiring("^7.4"));

        assertTrue(accepts(plan, "8.2.0"));
        assertFalse(accepts(plan, "7.3.0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            artisan= # .env.example=APP_KEY=x                                   # APP_KEY
            artisan= # .env=APP_KEY=base64:x                                    # ''
            CONSOLE  # .env=APP_SECRET=                                         # APP_SECRET
            CONSOLE  # .env=APP_SECRET=x                                        # ''
            CONSOLE  # config/secrets/prod/prod.list.php=['APP_SECRET' => null] # ''
            """)
    void aKeyIsMadeUnlessTheSourceHasOne(String program, String file, String variable) throws Exception {
        BuildPlan plan = plan(Optional.empty(), "composer.json={}", program.replace("CONSOLE", CONSOLE), file,
                ".lazuliignore=!.env");

        assertEquals(variable, plan.secrets().stream().map(GeneratedSecret::variable).collect(Collectors.joining()));
    }

    @Test
    @Needs(Prerequisite.PHP)
    void doctrineMigratesBeforeEachVersion() throws Exception {
        run(COMPOSER, plan(Optional.empty(), "composer.json={}", CONSOLE, "config/bundles.php=DoctrineMigrationsBundle::class"));

        assertTrue(Files.readAllLines(folder.resolve("Procfile")).getLast().matches("release: .*doctrine:migrations:migrate.*"));
    }

    @Test
    @Needs(Prerequisite.PHP)
    void aBuildCommandGetsNoServer() throws Exception {
        run(COMPOSER, plan(Optional.of("true"), "composer.json={}", "index.php="));

        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(2, files.count());
        }
    }

    @ParameterizedTest
    @Needs(Prerequisite.PHP)
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            command() { [ $2 != composer ] && type $2; }          # Debian's package composer
            echo 'echo 9.9' > ~/php; chmod +x ~/php; PATH=~:$PATH # Debian's package is libapache2-mod-php9.9
            """)
    void aMissingProgramIsNamedWithItsPackage(String removal, String message) throws Exception {
        String log = run(COMPOSER + removal + "\n", plan(Optional.empty(), "composer.json={}", "index.php="));

        assertTrue(log.contains(message), log);
    }

    private static String requiring(String constraint) {
        return "composer.json={\"require\": {\"ext-json\": \"*\",\n\"php\": \"" + constraint + "\"}}";
    }

    private static boolean accepts(BuildPlan plan, String version) {
        return plan.needs().stream().allMatch(need -> need.accepts(version));
    }

    private BuildPlan plan(Optional<String> command, String... files) throws IOException, PackingException {
        folder = Folders.write(directory, files);
        return Recipes.plan(Selection.of(DiskFolder.of(folder), any -> true).tree(), command);
    }

    /** Returns the log. */
    private String run(String before, BuildPlan plan) throws IOException {
        ProcessBuilder script =
                new ProcessBuilder("sh", "-c", before + plan.script()).directory(folder.toFile()).redirectErrorStream(true);
        Stream.of("HOME", "TMPDIR", BuildPlan.CACHE_VARIABLE)
                .forEach(name -> script.environment().put(name, directory.toString()));
        return new String(script.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
