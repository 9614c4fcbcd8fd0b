package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a semicolon separates files, and an apostrophe stands for a quotation mark. */
class RecipesTest {

    @TempDir
    Path directory;

    private final Map<String, String> variables = new HashMap<>();
    private Path folder;
    private String log;

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            package.json={'engines': {'node': '22.x'}}                           # 22.4.1   # 20.20.2
            package.json={'engines': {'node': '>= 18.17 < 21 || ^24'}}           # 24.1.0   # 22.0.0
            package.json={'engines': {'node': '20'}};.nvmrc=22                   # 20.1.0   # 22.0.0
            package.json={};.nvmrc=v22.4.1                                       # 22.4.1   # 22.4.2
            package.json={};.nvmrc=lts/Iron                                      # 20.1.0   # 22.0.0
            package.json={};.tool-versions=nodejs 22.4                           # 22.4.9   # 22.5.0
            requirements.txt=;.python-version=3.1                                # 3.1.5    # 3.12.0
            requirements.txt=;runtime.txt=python-3.11.2                          # 3.11.2   # 3.11.3
            pyproject.toml=project.requires-python = '>3.11, <4'                 # 3.11.2   # 3.11.0
            pyproject.toml=project.requires-python = '~=3.10'                    # 3.13.1   # 3.9.9
            pyproject.toml=project.requires-python = '~= 3.10.2'                 # 3.10.7   # 3.11.0
            pyproject.toml=project.requires-python = '>=3.9,!=3.11.*'            # 3.12.0   # 3.11.2
            pyproject.toml=project.requires-python = '==3.12.*'                  # 3.12.4   # 3.13.0
            pyproject.toml=tool.poetry.dependencies.python = '^3.11'             # 3.12.0   # 3.10.0
            pom.xml=<!-- <java.version>8</java.version> --><java.version>25</    # 25       # 21.0.4
            pom.xml=;system.properties=java.runtime.version = 1.8                # 21.0.4   # 7
            a.csproj='Microsoft.NET.Sdk.Web'<TargetFramework>net8.0</            # 8.0.404  # 10.0.401
            a.csproj=;global.json={'sdk': {'version': '8.0.201'}}                # 8.0.299  # 8.0.300
            a.csproj=;global.json={'sdk': {'version': '8.0.201', 'rollForward': 'latestFeature'}} # 8.0.404 # 9.0.100
            go.mod=go 1.23                                                       # 1.24.1   # 1.19.8
            Gemfile=;package.json={};.ruby-version=ruby-3.3                      # 3.3.6    # 3.1.2
            """)
    void theVersionThatASourceAsksForIsKnownBeforeItsBuild(String files, String fitting, String other) throws Exception {
        List<ToolchainNeed> needs = plan(Optional.of("make"), split(files)).needs();

        assertTrue(needs.stream().allMatch(need -> need.accepts(fitting)), needs::toString);
        assertTrue(needs.stream().allMatch(need -> need.mayAccept(fitting.split("\\.", 2)[0])), needs::toString);
        assertFalse(needs.stream().allMatch(need -> need.accepts(other)), needs::toString);
        assertFalse(needs.stream().allMatch(need -> need.mayAccept(other)), needs::toString);
    }

    @Test
    void filesFromWindowsNameTheSameVersion() throws Exception {
        assertEquals("Python 3.12 (.python-version)", plan(Optional.of("make"), "requirements.txt=",
                ".python-version=\uFEFF# ours\r\n\r\n3.12\r\n").needs().getFirst().describe());
    }

    @Test
    void anyTextIsAVersionOrIsRefusedByItsFile() throws Exception {
        Random random = Folders.seeded();
        List<String> parts = List.of("3", "11", "0", "007", "99999999999", ".", ".", "*", "x",
                ">=", "<", "~=", "^", "!=", ",", " ", "||", "-", "é");
        for (int round = 0; round < 300; round++) {
            String text = random.ints(random.nextInt(9), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            String file = random.nextBoolean() ? "package.json={\"engines\": {\"node\": \"" + text + "\"}}"
                    : "pyproject.toml=project.requires-python = \"" + text + "\"";
            try {
                ToolchainNeed need = plan(Optional.of("make"), file).needs().getFirst();
                assertEquals(need.accepts("3.11.0"), need.mayAccept("3.11.0"), file);
            } catch (PackingException e) {
                assertTrue(e.getMessage().startsWith(file.split("=", 2)[0] + " asks for "), e.getMessage());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"next.config.js=, \\r", "next.config.js=, \u0301", "Procfile=, \u0301", "pom.xml=, <!--", "package.json=, [",
            "pyproject.toml=, a.", "pyproject.toml=, a={", "pyproject.toml=a=, [", "pyproject.toml=a=, 9"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theLongestFilesAreReadOrRefused(String start, String escaped) throws Exception {
        String part = escaped.translateEscapes();
        String file = start + part.repeat(PackingLimits.MAX_TEXT_BYTES / part.getBytes(StandardCharsets.UTF_8).length - 9);
        try {
            plan(Optional.of("make"), "package.json={}", start.startsWith("next") ? "server.js=" : "uv.lock=", file + "9 = 1");
        } catch (PackingException e) {
            assertTrue(e.getMessage().startsWith(start.split("=", 2)[0]), e.getMessage());
        }
    }

    @Test
    void versionsAreReadFromWhatToolsPrint() {
        assertEquals(List.of("8.0"), Language.JAVA.versionsIn("Picked up JAVA_TOOL_OPTIONS: -Xss1m\njavac 1.8.0_392\n"));
        assertEquals(List.of("10.0.401", "8.0.9"),
                Language.DOTNET.versionsIn("10.0.401 [/sdk]\nMicrosoft.NETCore.App 8.0.9 [/]"));
        assertEquals(List.of(), Language.NODE.versionsIn("sh: 1: node: not found"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            package.json={'scripts': {'start': 'next start', 'build': 'b'}}            # APPLICATION # node_manager='npm'
            package.json={'scripts': {'start': 'react-scripts start', 'build': 'b'}}   # SITE        # node_script='build'
            package.json={'scripts': {'start': 's', 'build': 'b'}};next.config.ts=output: 'export' # SITE # is_site='true'
            package.json={'scripts': {'build': 'b'}};pnpm-lock.yaml=lockfileVersion: '6.0' # SITE    # 'pnpm@8'
            package.json={'packageManager': 'yarn@4.1.0+sha1.a'};server.js=            # APPLICATION # '@yarnpkg/cli-dist@4.1.0'
            package.json={'scripts': {'build': 'b'}, 'dependencies': {'nuxt': '4'}}    # APPLICATION # .output/server
            requirements.txt=;manage.py=;shop/wsgi.py=;package.json={'scripts': {'build': 'b'}} # APPLICATION # 'node python'
            requirements.txt=;main.py=api = FastAPI();package.json={}                  # APPLICATION # main:api'
            src/A/A.csproj='Microsoft.NET.Sdk.Web';src/B/B.csproj=                     # APPLICATION # project='src/A/A.csproj'
            package.json={'scripts': {'start': 'vite build && node .', 'build': 'b'}}  # APPLICATION # is_site='false'
            package.json={'engines': {'pnpm': '9.x'}};pnpm-lock.yaml=;server.js=       # APPLICATION # 'pnpm@9.x'
            package.json={'engines': {'pnpm': '>=9'}};pnpm-lock.yaml=;server.js=       # APPLICATION # 'pnpm@10'
            package.json={'devEngines': {'packageManager': {'version': '^11'}}};pnpm-lock.yaml=;server.js= # APPLICATION # @^11'
            package.json={};server.js=;shop.sln=;shop.njsproj=                         # APPLICATION # recipes='node'
            index.html=                                                                # SOURCE      # recipes=''
            """)
    void theFilesOfASourceChooseItsRecipe(String files, BuildOutput.Kind kind, String ofScript) throws Exception {
        BuildPlan plan = plan(Optional.empty(), split(files));

        assertEquals(kind, plan.output().kind());
        assertTrue(plan.script().contains(ofScript), plan::script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            Gemfile=;package.json={};lib.rb=                           # add a Procfile
            package.json={};index.html=;index.js=app.listen(1)         # add a Procfile
            package.json={'scripts': {'start': 'vite'}};index.js=      # add a Procfile
            requirements.txt=;tool.py=                                 # add a Procfile
            pyproject.toml=[project                                    # pyproject.toml is no valid TOML in line 1
            package.json={'engines': {'node': 'newest'}}               # package.json asks for Node.js 'newest'
            requirements.txt=;.python-version=3,12                     # .python-version asks for Python '3,12'
            a.csproj=<OutputType>Exe</><TargetFramework>net48</        # a.csproj is for net48
            service.conf=build = [make]                                # 'build' must be one command
            """)
    void whatCannotBeBuiltIsRefusedWithItsCause(String files, String cause) {
        String message = assertThrows(PackingException.class, () -> plan(Optional.empty(), split(files))).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            main.py=print(1)                                           # Python, and main.py as a worker
            main.py=os.environ['PORT'];index.html=                     # Python, and main.py as the web role
            main.py=;shop/web.py=s.serve_forever();uv.lock=            # Python with uv.lock, and main.py as the web role
            main.py=@bot.listen();tests/a.py=s.serve_forever();Pipfile= # Python with Pipfile, and main.py as a worker
            main.py=app = Flask()                                      # Python
            main.py=;package.json={}                                   # Python, and main.py as a worker
            server.js=                                                 # Node.js, and server.js as the web role
            index.js=app.listen(3000)                                  # Node.js, and index.js as the web role
            index.js=;main.py=;package.json={}                         # Node.js with npm, and index.js as a worker
            index.js=serve(;index.html=;package.json={'dependencies':{'a':1}} # Node.js with npm, and index.js as the web role
            """)
    void aLoneScriptIsTheWebRoleIfItServesAndElseAWorker(String files, String recipe) throws Exception {
        assertEquals(recipe, plan(Optional.empty(), split(files)).recipe());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            index.html=;index.js=app.listen(1);server.js=                         # SOURCE      # files as they are
            main.py=;target/a.jar=                                                # SOURCE      # files as they are
            main.py=;Procfile=web: ./a                                            # SOURCE      # files as they are
            index.js=app.listen(1);package.json={'scripts': {'build': 'b'}}       # SITE        # Node.js with npm
            main.py=;Pipfile=;package.json={'scripts': {'build': 'b'}}            # SITE        # Node.js with npm
            main.py=;requirements.txt=;mkdocs.yml=                                # SITE        # Python with requirements.txt
            index.js=;package.json={};main.py=;requirements.txt=;go.mod=          # APPLICATION # Go
            index.js=;package.json={};main.py=;Cargo.toml=                        # APPLICATION # Rust with Cargo
            index.js=;package.json={};main.py=;build.gradle=                      # APPLICATION # Gradle
            index.js=;package.json={};main.py=;Gemfile=;config.ru=                # APPLICATION # Ruby with Rack
            index.js=;package.json={};main.py=;composer.json={};index.php=        # APPLICATION # PHP
            """)
    void aLoneScriptPushesNothingAside(String files, BuildOutput.Kind kind, String recipe) throws Exception {
        BuildPlan plan = plan(Optional.empty(), split(files));

        assertEquals(kind, plan.output().kind());
        assertTrue(plan.recipe().startsWith(recipe) && !plan.recipe().contains(", and "), plan.recipe());
    }

    @Test
    void aLoneWorkerHasAnInstanceAndKeepsTheOtherKeys() throws Exception {
        standIn("node", "");

        String conf = Packer.serviceConf(run(plan(Optional.empty(), "index.js=", "service.conf={ name = bot }")).file())
                .orElseThrow();

        assertEquals(Map.of("kind", "worker", "command", List.of("node", "index.js")),
                ServiceConfText.roles(conf).get("worker").root().unwrapped());
        assertTrue(conf.contains("bot") && log.contains("so it is a worker"), conf + log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            Pipfile=python_version = '3.9'                                       # Python 3.9 (Pipfile)
            Pipfile=;.python-version=3.9                                         # Python 3.9 (.python-version)
            Pipfile.lock={'requires': {'python_full_version': '3.9.1'}}          # Python 3.9.1 (Pipfile.lock)
            requirements.txt=;mise.toml=python = '3.9'                           # Python 3.9 (mise.toml)
            pyproject.toml=project.requires-python = '<3.10';runtime.txt=3       # Python <3.10 (pyproject.toml)
            package.json={'engines': {'node': '>=18'}};.nvmrc=20                 # Node.js 20 (.nvmrc)
            package.json={'volta': {'node': '20.1.0'}}                           # Node.js 20.1.0 (package.json)
            package.json={'devEngines': {'runtime': [{'name': 'node', 'version': '^20'}]}} # Node.js ^20 (package.json)
            """)
    void aFurtherVersionIsPreferredAndRefusesNoToolchain(String files, String wish) throws Exception {
        BuildPlan plan = plan(Optional.empty(), split(files + ";Procfile=web: python a"));

        assertEquals(List.of(wish), plan.preferred().stream().map(ToolchainNeed::describe).toList());
        assertTrue(plan.needs().stream().allMatch(need -> need.accepts(wish.startsWith("Python") ? "3.14.0" : "26.0.0")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            package.json={};bun.lock=;package-lock.json=                         # bun.lock is passed over, because npm
            package.json={};yarn.lock=;pnpm-lock.yaml=                           # yarn.lock is passed over, because pnpm
            package.json={'packageManager': 'bun@1.2.3'};package-lock.json=      # package-lock.json is passed over, because bun
            package.json={'packageManager': 'yarn@stable'}                       # packageManager of package.json is passed over
            package.json={'engines': {'yarn': '1.x'}}                            # the version of yarn in package.json is passed
            package.json={'engines': {'bun': 'file:a'}}                          # the version of bun in package.json is passed
            package.json={'engines': {'node': '22'}};.nvmrc=newest               # .nvmrc asks for Node.js 'newest'
            pyproject.toml=;pdm.lock=                                            # pdm.lock is passed over
            uv.lock=;poetry.lock=                                                # poetry.lock is passed over
            requirements.txt=;Pipfile=                                           # Pipfile is passed over
            requirements.txt=;package.json={};yarn.lock=                         # yarn.lock is passed over
            Pipfile=                                                             # Pipfile is passed over
            go.mod=;uv.lock=                                                     # uv.lock is passed over
            """)
    void whatIsPassedOverIsNamed(String files, String warning) throws Exception {
        List<String> warnings = plan(Optional.empty(), split(files + ";Procfile=web: ./a")).warnings();

        assertTrue(warnings.size() == 1 && warnings.getFirst().startsWith(warning), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            package.json={};bun.lockb=                                           # node_installer='bun'
            package.json={'packageManager': 'bun@1.2.3'};bun.lock=               # node_bun_version='1.2.3'
            package.json={'engines': {'bun': '1.2.x'}};pnpm-lock.yaml=           # node_bun_version='1.2.x'
            package.json={'engines': {'yarn': '1.22.19'}};yarn.lock=             # node_wished_package='yarn@1.22.19'
            package.json={'engines': {'yarn': '4.x'}};yarn.lock=                 # node_wished_package=''
            package.json={'engines': {'yarn': '3.x'}};yarn.lock=__metadata: version: 6 # package='@yarnpkg/cli-dist@3.x'
            package.json={'engines': {'npm': 'please-use-yarn'}};yarn.lock=      # node_installer='yarn'
            Pipfile=;Pipfile.lock=                                               # python_list='Pipfile.lock'
            Pipfile=;pyproject.toml=tool.black.line-length = 1                   # python_list='Pipfile'
            """)
    void whatIsFollowedGetsNoWarning(String files, String ofScript) throws Exception {
        BuildPlan plan = plan(Optional.empty(), split(files + ";Procfile=web: ./a"));

        assertEquals(List.of(), plan.warnings());
        assertTrue(plan.script().contains(ofScript), plan::script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', commentCharacter = '%', textBlock = """
            package.json={};bun.lock=                                # npm install --include=dev # Bun could not be installed
            package.json={'engines': {'yarn': '1.2.3'}};yarn.lock=   # yarn install              # asks for yarn 1.2.3, but
            package.json={'packageManager': 'npm@8.1.0'}             # npm install --include=dev # asks for npm 8.1.0, but
            """)
    void withoutTheWishedToolASourceBuildsWithAWarning(String files, String install, String warning) throws Exception {
        standIn("npm", "case $* in *bun@* | *yarn@1.2.3) exit 1 ;; esac");
        standIn("yarn", "");
        standIn("node", "case $2 in *semver*) exit 1 ;; esac");

        run(plan(Optional.empty(), split(files + ";Procfile=web: ./a")));

        assertTrue(log.contains("$ " + install) && log.contains(warning), log);
    }

    @Test
    void whereBunFailsNpmInstallsAndBuilds() throws Exception {
        standIn("npm", """
                bin=$TMPDIR/bun/lib/node_modules/bun/node_modules/@oven/any/bin
                case $* in *bun@*) mkdir -p "$bin" && echo '[ "$1" = --version ]' >"$bin/bun" && chmod +x "$bin/bun" ;; esac
                """);
        standIn("node", "");

        run(plan(Optional.empty(), split("server.js=;bun.lock=;package.json={'scripts': {'build': 'b'}}")));

        assertTrue(log.contains("bun install has failed") && log.contains("$ npm install --include=dev\n$ npm run build"), log);
    }

    @Test
    void herokusScriptsRunBeforeTheInstallationAndAfterTheBuild() throws Exception {
        standIn("npm", "echo $1 $2 $NODE_ENV >>calls");
        variables.put("NODE_ENV", "");

        run(plan(Optional.empty(),
                split("server.js=;package.json={'scripts': {'heroku-cleanup': 'a', 'build': 'b', 'heroku-prebuild': 'c'}}")));

        assertEquals(List.of("run heroku-prebuild production", "install --include=dev", "run build production",
                "run heroku-cleanup production"), Files.readAllLines(folder.resolve("calls")));
    }

    @Test
    void ofASiteOnlyTheOutputIsPacked() throws Exception {
        Packed site = build("mkdir dist; touch dist/index.html dist/.env \"dist/it's\" dist/Procfile", "index.html=", "key.pem=");

        assertEquals(List.of("service.conf", "site/", "site/Procfile", "site/index.html", "site/it's"),
                Folders.names(site.file()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "ln -s . dist", "mkdir dist; ln -s ../index.html dist", "mv $PWD $PWD.2; ln -s $PWD.2 $PWD"})
    void sourcesAreNeverPublishedInThePlaceOfAnOutput(String command) {
        assertThrows(PackingException.class, () -> build(command, "index.html=", "public/index.html=template"));
    }

    @Test
    void aBuildMayCompleteThePublicFolderOfItsSource() throws Exception {
        assertTrue(Folders.names(build("touch public/bundle.js", "public/index.html=").file()).contains("site/bundle.js"));
    }

    @Test
    void aServiceConfWithOnlyACommandLeavesTheRolesToTheProcfile() throws Exception {
        BuildPlan plan = plan(Optional.empty(), "service.conf=build = \"touch server\"", "Procfile=web: ./server\nseed: ./seed");

        Path file = run(plan).file();

        assertEquals(List.of("Procfile", "server"), Folders.names(file));
        assertTrue(Packer.serviceConf(file).orElseThrow().contains("instances = 0"));
    }

    @Test
    void theOneWarOfSeveralModulesIsThePackage() throws Exception {
        Path war = Folders.zip(directory, false, "", "WEB-INF/web.xml=");
        Path library = Folders.zip(directory, false, "", "A.class=");

        Packed packed = build("cp " + war + " web/target/a.war; cp " + library + " core/target/b.jar; ln -s web app",
                "web/target", "core/target");

        assertEquals(-1, Files.mismatch(war, packed.file()));
    }

    @Test
    void mavensWrapperKnowsNoAddressForItsJarButTheMirror() throws Exception {
        variables.putAll(PackageMirror.MAVEN.variables(URI.create("https://ci:secret@mirror.invalid")));

        run(plan(Optional.empty(), "pom.xml=", "Procfile=web: a", "mvnw=cat .mvn/wrapper/* >seen\r\n",
                ".mvn/wrapper/maven-wrapper.properties=wrapperUrl=a\ndistributionUrl=b\n"));

        assertEquals("distributionUrl=b\n", Files.readString(folder.resolve("seen")));
    }

    @Test
    void theToolsOfADotnetProjectAreRestoredBeforeItIsPublished() throws Exception {
        assertTrue(Files.writeString(directory.resolve("dotnet"), "#!/bin/sh\necho $1 >>calls").toFile().setExecutable(true));
        variables.put("PATH", directory + ":" + System.getenv("PATH"));

        run(plan(Optional.empty(), "a.csproj=<OutputType>Exe<", "Procfile=web: a", ".config/dotnet-tools.json="));

        assertEquals(List.of("tool", "publish"), Files.readAllLines(folder.resolve("calls")));
    }

    @Test
    void aMirrorsPasswordStaysTextInTheFilesOfTools() {
        URI url = URI.create("https://ci:a%3Cb+%22%40@mirror.invalid/all");

        assertTrue(PackageMirror.MAVEN.variables(url).get("LAZULI_MAVEN_SETTINGS").contains("<password>a&lt;b+&quot;@<"));
        assertEquals("a<b+\"@", PackageMirror.MAVEN.variables(url).get("MVNW_PASSWORD"));
        assertEquals("https://mirror.invalid/all/", PackageMirror.NPM.variables(url).get("NPM_CONFIG_REGISTRY"));
    }

    private void standIn(String program, String script) throws IOException {
        assertTrue(Files.writeString(directory.resolve(program), "#!/bin/sh\n" + script).toFile().setExecutable(true));
        variables.put("PATH", directory + ":" + System.getenv("PATH"));
    }

    private static String[] split(String files) {
        return files.replace('\'', '"').split(";", -1);
    }

    private BuildPlan plan(Optional<String> command, String... files) throws IOException, PackingException {
        folder = Folders.write(directory, files);
        return Recipes.plan(Selection.of(DiskFolder.of(folder), any -> true).tree(), command);
    }

    private Packed build(String command, String... files) throws Exception {
        return run(plan(Optional.of(command), files));
    }

    private Packed run(BuildPlan plan) throws Exception {
        ProcessBuilder script =
                new ProcessBuilder("sh", "-c", plan.script()).directory(folder.toFile()).redirectErrorStream(true);
        Stream.of("HOME", "TMPDIR", BuildPlan.CACHE_VARIABLE)
                .forEach(name -> script.environment().put(name, directory.toString()));
        script.environment().putAll(variables);
        Process process = script.start();
        log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), log);
        return BuiltFolder.pack(folder, plan.output(), directory);
    }
}
