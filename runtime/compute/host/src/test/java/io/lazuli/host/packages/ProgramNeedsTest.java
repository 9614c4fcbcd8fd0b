package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.Packer;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.spec.agent.ProgramSearch.Program;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramNeedsTest {

    private static Path jar;

    @BeforeAll
    static void pack(@TempDir Path directory) throws Exception {
        Path folder = directory.resolve("app");
        Map<String, String> scripts = Map.of("node_modules/serve/cli.js", "#!/usr/bin/env -S node --flag\n",
                "start", "#! /opt/ruby -w\n", "bin/binary", "ELF", "bin/circle", "#!bin/circle\n");
        for (Map.Entry<String, String> script : scripts.entrySet()) {
            Path file = folder.resolve(script.getKey());
            Files.createDirectories(file.getParent());
            assertTrue(Files.writeString(file, script.getValue()).toFile().setExecutable(true));
        }
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve(ProgramCommand.TOOLS)).resolve("serve"), Path.of("../serve/cli.js"));
        Files.writeString(folder.resolve("Procfile"), "web: serve\n");
        jar = Packer.pack(folder, directory).file();
    }

    /** A question mark follows a need that is not certain. */
    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '^', textBlock = """
            python3,app.py                                    % python3
            env,A=b,ruby,a.rb                                 % ruby
            start                                             % /opt/ruby
            node_modules/.bin/serve                           % node
            bin/binary                                        %
            bin/circle                                        %
            $(PROGRAM)                                        %
            java,A                                            %
            sh,-c,trap exit TERM; serve -p $PORT 2>&1         % node
            sh,-c,A="b; c" exec gunicorn 'a:b()' -b :${PORT}  % gunicorn
            sh,-c,start                                       % start
            sh,-c,cd server && ./start && node a.js           % node
            sh,-c,pip install b && b && node a.js             % pip b? node
            sh,-c,a; b | c & d                                % a? b? c? d?
            sh,-c,. venv/bin/activate && gunicorn             % sh
            sh,-c,PATH=x gunicorn                             % sh
            sh,-c,a || b                                      % sh
            bash,-c,if a; then b; fi                          % bash
            """)
    void aCommandNeedsWhatThePackageDoesNotBring(String command, String needs) throws Exception {
        assertEquals(needs == null ? "" : needs, needsOf(List.of(command.split(",", -1)), ""));
    }

    @Test
    void aStartScriptIsReadBehindItsPrestartScript() throws Exception {
        String prestart = "trap exit TERM; (a || b # c\n) || exit; ";
        assertEquals("node", needsOf(List.of("sh", "-c", prestart + "node a.js"), ""));
        assertEquals("bun?", needsOf(List.of("sh", "-c", prestart + "bun a.js"), ""));
    }

    @Test
    void aPathThatLeadsIntoThePackageIsSearchedThere() throws Exception {
        assertEquals("", needsOf(List.of("binary"), "/usr/bin:bin"));
        assertEquals("binary", needsOf(List.of("binary"), "/usr/bin"));
    }

    @Test
    void aProfileMayBringAnyProgram(@TempDir Path root) throws Exception {
        Path app = Files.createDirectories(root.resolve("app/tools")).getParent();
        Files.writeString(app.resolve("tools/gunicorn"), "");
        Files.writeString(app.resolve(".profile"), "PATH=$HOME/tools:/opt/bin:$PATH");
        Files.writeString(app.resolve("Procfile"), "web: gunicorn");
        List<Program> programs = List.of(new Program("web", List.of("gunicorn"), ""), new Program("mail", List.of("ruby"), ""));
        assertEquals(List.of("ruby false"), ProgramNeeds.of(Packer.pack(app, root, ProcfileRules.HEROKU).file(), programs)
                .needs().stream().map(need -> need.program() + " " + need.certain()).toList());
    }

    @Test
    void noLineMakesTheSearchFail() {
        Random random = new Random(TestSeed.get());
        List<String> pieces = List.of("a", " ", "'", "\"", "\\", "\n", "$", "(", ")", "{", "&", "&&", ";", "|", "=", "cd ", "/");
        for (int round = 0; round < 2_000; round++) {
            String line = random.ints(random.nextInt(9), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            ShellCalls.of(List.of("sh", "-c", line)).forEach(call -> assertTrue(call.program().matches("[acd/]+"), line));
        }
    }

    private static String needsOf(List<String> command, String searchPath) throws Exception {
        return ProgramNeeds.of(jar, List.of(new Program("web", command, searchPath))).needs().stream()
                .map(need -> need.program() + (need.certain() ? "" : "?")).collect(Collectors.joining(" "));
    }
}
