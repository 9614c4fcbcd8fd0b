package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.GeneratedSecret;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recipes that are data. In the tables, a semicolon separates files, and an apostrophe stands for a quotation mark. */
class RecipeDefinitionsTest {

    private static final String RAILS = "Gemfile=;config/application.rb=class App < Rails::Application";
    private static final String WRAPPER = "gradle/wrapper/gradle-wrapper.properties";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            Gemfile=;config.ru=                                                     # Ruby with Rack
            Gemfile=;app.rb=require 'sinatra'                                       # Ruby with Sinatra
            Gemfile=;Procfile=web: a;package.json={}                                # Ruby with Bundler
            Gemfile=;config/application.rb=Rails::Application;package.json={}       # Ruby on Rails, and Node.js with npm
            Gemfile=;package.json={'scripts': {'start': 'node .'}}                  # Node.js with npm
            Gemfile=;composer.json={};index.php=                                    # PHP
            Gemfile=gem 'jekyll';go.mod=                                            # Go
            go.work=;package.json={'scripts': {'build': 'vite build'}}              # Go, and Node.js with npm
            go.mod=;requirements.txt=;mkdocs.yml=                                   # Go
            main.go=                                                                # Go
            main.go=;Procfile=web: ./server                                         # files as they are
            index.html=;public/index.php=                                           # files as they are
            index.html=;index.php=;package.json={'scripts': {'build': 'b'}}         # Node.js with npm
            public/index.php=;package.json={'scripts': {'build': 'b'}}              # Node.js with npm
            main.go=;package.json={'scripts': {'build': 'b'}}                       # Node.js with npm
            index.php=;package.json={'scripts': {'build': 'b'}}                     # PHP, and Node.js with npm
            Cargo.toml=;pyproject.toml=;Procfile=web: gunicorn a # Rust with Cargo, and Python with pyproject.toml
            settings.gradle.kts=                                                    # Gradle
            build.gradle=;pom.xml=                                                  # Maven
            """)
    void theFilesOfASourceChooseItsLanguageAndFramework(String files, String title) throws Exception {
        assertEquals(title, plan("", files).recipe());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            Gemfile=ruby '3.2.1'                                                    # 3.2.1   # 3.2.2   # true
            Gemfile=ruby '~> 3.2'                                                   # 3.4.0   # 4.0.0   # true
            Gemfile=ruby('~> 3.2.1')                                                # 3.2.9   # 3.3.0   # true
            Gemfile=ruby '>= 3.1', '< 3.4', engine: 'ruby'                          # 3.3.0   # 3.4.0   # true
            Gemfile=;mise.toml=ruby = '3.4'                                         # 3.4.1   # 3.3.0   # true
            Gemfile=;Gemfile.lock=RUBY VERSION\\r\\n   ruby 3.3.1p55                # 3.3.6   # 3.1.2   # false
            go.mod=go 1.21\\ntoolchain go1.23.4                                     # 1.24.0  # 1.22.0  # false
            Cargo.toml=edition = '2024'                                             # 1.85.0  # 1.84.1  # true
            Cargo.toml=;rust-toolchain.toml=[toolchain]\\nchannel = '1.80'          # 1.80.1  # 1.81.0  # true
            build.gradle=JavaLanguageVersion.of(21)                                 # 21.0.4  # 17.0.1  # true
            build.gradle=JavaLanguageVersion.of(21)                                 # 21.0.4  # 25      # false
            build.gradle=sourceCompatibility = JavaVersion.VERSION_17               # 25      # 11      # true
            build.gradle=;gradle/wrapper/gradle-wrapper.properties=/gradle-8.5-bin  # 21.0.4  # 25      # false
            build.gradle=;gradle/wrapper/gradle-wrapper.properties=/gradle-8.13-bin # 23      # 24      # false
            """)
    void aVersionIsRequiredOrPreferredButNeverStopsABuildCommand(String files, String fitting, String other, boolean required)
            throws Exception {
        String source = files.translateEscapes() + ";Procfile=web: a";
        BuildPlan plan = plan("", source);
        List<ToolchainNeed> all = Stream.concat(plan.needs().stream(), plan.preferred().stream()).toList();

        assertTrue(accept(all, fitting), all::toString);
        assertFalse(accept(all, other), all::toString);
        assertEquals(required, !accept(plan.needs(), other));
        assertTrue(accept(plan("make", source).needs(), other));
        assertFalse(accept(plan("make", source).preferred(), other));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            go.mod=;package.json={'scripts': {'start': 'node .'}}                   # go.mod is passed over
            Gemfile=;Cargo.toml=                                                    # Gemfile is passed over
            Gemfile=;config.ru=;.ruby-version=jruby-9.4.8.0                         # .ruby-version is passed over
            Cargo.toml=;rust-toolchain=nightly-2026-01-01                           # rust-toolchain names a channel
            """)
    void whatIsPassedOverIsNamed(String files, String warning) throws Exception {
        assertTrue(plan("", files).warnings().getFirst().startsWith(warning));
    }

    @Test
    void anyTextOfAVersionIsReadOrNamedInAWarning() throws Exception {
        Random random = Folders.seeded();
        List<String> parts = List.of("3", "11", "0", "007", "99999999999", ".", ".", "~>", ">=", "<", "=", "', '", " ", "$1");
        for (int round = 0; round < 100; round++) {
            String text = random.ints(1 + random.nextInt(6), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

            BuildPlan plan = plan("", "config.ru=;Gemfile=ruby '" + text + "'");

            assertEquals(1, plan.needs().size(), text);
            assertTrue(plan.warnings().stream().allMatch(warning -> warning.startsWith("Gemfile asks for Ruby")), text);
        }
    }

    @ParameterizedTest
    @CsvSource({"'Gemfile=ruby \"', 1", "'Gemfile=ruby \"~>', ' '", "Gemfile=, ' '", "Gemfile=, \\n", "go.mod=go, ' '",
            "Cargo.toml=edition, ' '", "build.gradle=, sourceCompatibility", "build.gradle=;" + WRAPPER + "=, /gradle-",
            "'composer.json=\"php\":\"', ' '"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theLongestFilesAreRead(String start, String escaped) throws Exception {
        String part = escaped.translateEscapes();

        BuildPlan plan = plan("", "Procfile=web: a;" + start + part.repeat(PackingLimits.MAX_TEXT_BYTES / part.length() - 40));

        assertEquals(1, plan.needs().size());
    }

    @Test
    void aFrameworkGetsItsKeyUnlessTheSourceHasOne() throws Exception {
        GeneratedSecret rails = plan("", RAILS).secrets().getFirst();
        String laravel = plan("", "composer.json={};artisan=;.env=APP_KEY=\n").secrets().getFirst().newValue(Folders.seeded());

        assertTrue(rails.newValue(Folders.seeded()).matches("[0-9a-f]{128}"));
        assertEquals(32, Base64.getDecoder().decode(laravel.substring("base64:".length())).length);
        assertEquals(List.of(), plan("make", RAILS).secrets());
        assertEquals(List.of(), plan("", RAILS + ";service.conf=roles.web.settings.SECRET_KEY_BASE = a").secrets());
        assertEquals(List.of(), plan("", RAILS + ";service.conf=roles.web.settings.RAILS_MASTER_KEY = a").secrets());
        assertEquals(List.of(), plan("", RAILS + ";.env=export SECRET_KEY_BASE=a").secrets());
        assertEquals(List.of(), plan("", RAILS + ";config/master.key=a").secrets());
    }

    @Test
    void theWordsThatCloudsHaveStoredStayKnown() {
        assertTrue(Language.all().stream().map(Language::word).toList()
                .containsAll(List.of("node", "python", "java", "dotnet", "ruby", "go", "php", "rust")));
        assertTrue(PackageMirror.all().stream().map(PackageMirror::word).toList()
                .containsAll(List.of("npm", "pypi", "maven", "nuget", "go", "gems", "composer", "cargo")));
    }

    private static boolean accept(List<ToolchainNeed> needs, String version) {
        return needs.stream().allMatch(need -> need.accepts(version));
    }

    private BuildPlan plan(String command, String files) throws IOException, PackingException {
        Path folder = Folders.write(directory, files.replace('\'', '"').split(";", -1));
        return Recipes.plan(Selection.of(DiskFolder.of(folder), any -> true, tracked -> true).tree(),
                Optional.of(command).filter(text -> !text.isEmpty()));
    }
}
