package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleFinderTest {

    @TempDir
    Path root;

    @Test
    void theFirstSourceOfRolesCounts() throws Exception {
        List<String> items = List.of("META-INF/lazuli/service.conf=", "service.conf=", "Procfile=web: a",
                "package.json={\"scripts\":{\"start\":\"a\"}}", "WEB-INF/web.xml=", "index.html=");
        for (int i = 0; i < items.size(); i++) {
            String origin = RoleFinder.find(tree(items.subList(i, items.size()).toArray(String[]::new))).origin();
            assertTrue(items.get(i).startsWith(origin), origin);
        }
    }

    @Test
    void aProcfileIsReadAsWindowsSavesIt() throws Exception {
        Config conf =
                conf("Procfile=\uFEFF# all\r\n\r\nWeb:echo \"$(whoami)\" ${PORT}\r\nMail_Queue : java -jar a\r\nrelease: b\r\n");
        assertEquals(Optional.of("echo \"$$(whoami)\" ${PORT}"), ShellLine.of(conf.getStringList("roles.web.command")));
        assertEquals(List.of("web", "worker", "job"),
                Stream.of("web", "mail-queue", "release").map(role -> conf.getString("roles." + role + ".kind")).toList());
        assertEquals(List.of("release"), conf.getStringList("before-update"));
    }

    @Test
    void anyCommandOfAProcfileReachesTheShellUnchanged() throws Exception {
        Random random = Folders.seeded();
        List<String> parts = List.of("\"", "'", "\\", "$", "${a}", "#", "//", ":", " ", "\t", "}", "]", "ü", "😀", "\"\"\"");
        for (int i = 0; i < 300; i++) {
            String line = random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining("", "a", "z"));
            Config conf = ConfigFactory.parseString(Procfile.roles("web: " + line, ProcfileRules.PLAIN).serviceConf()).resolve();
            assertEquals(Optional.of(line), ShellLine.of(conf.getStringList("roles.web.command")));
        }
    }

    @Test
    void prestartRunsFirstAndItsFailureEndsTheStart() throws Exception {
        for (Map.Entry<String, String> expected : Map.of("echo a # note", "a\nb\n", "echo a; false", "a\n").entrySet()) {
            Config conf = conf("package.json={\"scripts\":{\"prestart\":\"" + expected.getKey() + "\",\"start\":\"echo b\"}}");
            Process shell = new ProcessBuilder(conf.getStringList("roles.web.command")).start();
            assertEquals(expected.getValue(), new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            README=                                                      | no Procfile, no package.json with a start script
            go.mod=;main.go=                                             | --build' builds a folder with go.mod
            index.php=                                                   | --build' builds a folder with index.php
            build.gradle=                                                | let the cloud do that
            app.py=                                                      | add a Procfile with the line 'web: python3 app.py'
            public/index.html=;README=                                   | if public/ is the site
            Procfile.txt=web: a                                          | 'Procfile.txt' must have
            META-INF/application.xml=;a.war=                             | full Jakarta EE server
            index.html=;app.py=                                          | beside app.py
            index.html=;dist/index.html=;package.json={"scripts":{"build":"a"}} | if dist/ is the site
            Procfile=node app.js                                         | line 1 is not of the form
            Procfile=# none                                              | names no process
            package.json={,}                                             | no valid JSON in line 1
            server.js=;package.json={"dependencies":{"a":""}}            | node_modules is missing, with a,
            server.js=;node_modules/a/;package.json={"dependencies":{"a":"","@b/c":""}} | node_modules lacks @b/c,
            """)
    void whatCannotRunIsToldWhatToDo(String items, String said) {
        String message = assertThrows(PackingException.class, () -> conf(items.split(";"))).getMessage();
        assertTrue(message.contains(said), message);
    }

    @Test
    void dependenciesAreNeededOnlyByCommandsOfNodeJs() throws Exception {
        String json = "package.json={\"dependencies\":{\"next\":\"\",\"b\":\"\"},\"optionalDependencies\":{\"b\":\"\"}}";
        NodeProject.checkModules(tree(json), List.of(List.of("sh", "-c", "gunicorn app")));
        NodeProject.checkModules(tree(json, "store/next/", "node_modules/next->../store/next"), List.of(List.of("node", "a")));
        Tree without = tree(json);
        for (String line : List.of("cd a&&node b", "next start", "./bin/www.js")) {
            assertThrows(PackingException.class, () -> NodeProject.checkModules(without, List.of(List.of("sh", "-c", line))));
        }
    }

    private Config conf(String... items) throws Exception {
        return ConfigFactory.parseString(RoleFinder.find(tree(items)).serviceConf());
    }

    private Tree tree(String... items) throws Exception {
        return Selection.of(DiskFolder.of(Folders.write(root, items)), any -> true).tree();
    }
}
