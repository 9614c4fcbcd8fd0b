package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.Recipes;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceFolderTest {

    @TempDir
    Path temp;

    private Map<String, String> environment() {
        return Map.of("HOME", temp.toString(), "XDG_CONFIG_HOME", "", "GIT_CONFIG_NOSYSTEM", "1");
    }

    private SourceFolder open(Path source) throws Exception {
        return SourceFolder.open(source, temp, environment()).orElseThrow();
    }

    /** The files that a node finds, but for those with patterns. */
    private Set<String> files(SourceFolder.Selected selected) throws Exception {
        try (Packed packed = selected.pack(temp); SourceArchive archive = SourceArchive.open(packed.file())) {
            return Folders.names(packed.file()).stream().filter(archive.tree()::isFile).filter(path -> !path.endsWith("ignore"))
                    .collect(Collectors.toSet());
        }
    }

    private Set<String> sent(Path source) throws Exception {
        try (SourceFolder folder = open(source)) {
            return files(folder.select());
        }
    }

    private String git(Path folder, String... lines) throws Exception {
        String output = "";
        for (String line : lines) {
            ProcessBuilder builder = new ProcessBuilder(("git -c user.name=a -c user.email=a@b " + line).split(" "));
            builder.environment().putAll(environment());
            Process git = builder.directory(folder.toFile()).redirectErrorStream(true).start();
            output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, git.waitFor(), output);
        }
        return output;
    }

    @Test
    void ignoredFilesAndSecretsStayOutOfAFolderAndOfItsArchives() throws Exception {
        String[] items = {".gitignore=*.log\r\ntarget/\ngen\n*.lock\n.lazuliignore", ".env=",
            ".lazuliignore=docs\n!target/a.jar\n!gen/\n!*.log",
            "ä.py=", "a.log=", "docs/a=", "target/a.jar=", "target/b=", "gen/x/y=", "src/.gitignore=!b.log", "src/b.log=",
            "venv/pyvenv.cfg=", "venv/bin/python->/usr/bin/python3", "data/cloud.lock=", "data/node-1/key="};
        for (Path source : List.of(
                Folders.write(temp, items), Folders.zip(temp, false, "app/", items), Folders.tarGz(temp, "", items))) {
            assertEquals(Set.of("ä.py", "target/a.jar", "gen/x/y", "src/b.log"), sent(source));
        }
        Path jar = Folders.zip(temp, false, "", "META-INF/lazuli/service.conf=");
        assertEquals(Optional.empty(), SourceFolder.open(jar, temp, Map.of()));
        assertThrows(PackingException.class, () -> SourceArchive.open(jar));
    }

    @Test
    void onlyTheNamedAndTheUsualPagesStayBesideAnImage() throws Exception {
        try (SourceFolder folder = open(Folders.write(
                temp, "app.py=", "pages/oops.html=", "pages/other.html=", "maintenance.html->art/soon.html", "art/soon.html="))) {
            Tree pages = folder.pages("roles.web { error-page = ./pages/oops.html, maintenance-page = ../outside.html }");
            assertEquals(Set.of("maintenance.html", "pages/oops.html"),
                    files(new SourceFolder.Selected(pages, Optional.empty(), List.of())));
        }
    }

    @Test
    @Needs(Prerequisite.GIT)
    void aRepositoryGivesItsPatternsItsTrackedFilesAndItsCommit() throws Exception {
        Path top = Folders.write(temp, ".gitignore=/app/dist\n*.log\ntmp", "app/a=", "app/dist/kept=", "app/dist/b=", "app/own=",
                "app/global=", "app/a.log=", "app/sub/b.log=", "app/sub/.gitignore=c", "app/sub/c=", "tmp/x/a.log=",
                "tmp/x/.gitignore=b", "tmp/x/b=", ".git/info/exclude=own");
        Files.writeString(Files.createDirectories(temp.resolve(".config/git")).resolve("ignore"), "global");
        Path app = top.resolve("app");
        git(app.resolve("sub"), "init", "add .", "commit -m a");
        String id = git(top, "init", "add .", "add -f app/dist/kept", "commit -m a", "rev-parse HEAD").strip();

        assertEquals(Set.of("a", "dist/kept", "sub/b.log"), sent(app));
        assertEquals(Set.of("a.log"), sent(top.resolve("tmp/x")));
        assertEquals(Optional.empty(), open(top.resolve("tmp/x")).commit());
        Files.writeString(top.resolve("elsewhere"), "");
        assertEquals(Optional.of(new SourceFolder.Commit(id, false)), open(app).commit());
        Files.writeString(app.resolve("new"), "");
        assertEquals(Optional.of(new SourceFolder.Commit(id, true)), open(app).commit());
        git(top, "clone . clone");
        assertTrue(open(top.resolve("clone")).select().notes().getFirst().startsWith("The submodule app/sub is empty"));
    }

    @ParameterizedTest
    @Needs(Prerequisite.GIT)
    @CsvSource({"plain, false", "a=b, true"})
    void noCommandOfARepositoryRuns(String filter, boolean dirty) throws Exception {
        Path mark = temp.resolve("ran");
        Path top = Folders.write(temp, ".gitattributes=a filter=" + filter, "a=1", "sub/.gitattributes=a filter=own", "sub/a=1");
        git(top.resolve("sub"), "init", "add .", "commit -m a");
        git(top, "init", "add .", "commit -m a", "config filter." + filter + ".clean >" + mark,
                "config filter." + filter + ".required true", "config core.fsmonitor >" + mark,
                "-C sub config filter.own.clean >" + mark);
        for (String path : List.of("a", "sub/a")) {
            Files.setLastModifiedTime(top.resolve(path), FileTime.fromMillis(0));
        }

        assertTrue(sent(top).contains("sub/a"));
        assertEquals(dirty, open(top).commit().orElseThrow().dirty());
        assertTrue(Files.notExists(mark));
        git(top, "-c core.fsmonitor= status");
        assertTrue(Files.exists(mark));
    }

    @Test
    @Needs(Prerequisite.GIT)
    void onlyTrackedEnvFilesAreSent() throws Exception {
        Path top = Folders.write(temp, ".gitignore=.env*.local", "app/.lazuliignore=.env.test", "app/.env.production=",
                "app/.env.test=", "app/.env.local=", "app/a b/.env.example=");
        git(top, "init", "add .");
        Files.writeString(top.resolve("app/.env"), "");
        assertEquals(Set.of(".env.production", "a b/.env.example"), sent(top.resolve("app")));
    }

    @Test
    void patternsThatListWhatIsWantedHoldForAFolderWithoutTrackedFiles() throws Exception {
        Path top = Folders.write(temp, ".git/info/exclude=", ".gitignore=*\n!*/\n!*.py", "app/a.py=", "app/key.pem=");
        assertEquals(Set.of("a.py"), sent(top.resolve("app")));
    }

    @Test
    void pointersOfGitLfsAndScriptsWithWindowsLineEndsAreNamed() throws Exception {
        Path folder = Folders.write(temp, "a.png=version https://git-lfs.github.com/spec/v1\n", "b.sh=#!/bin/sh\r\n",
                "c.sh=#!/bin/sh\n", "d.txt=a\r\n");
        try (Packed packed = open(folder).select().pack(temp)) {
            assertEquals(List.of("Git LFS has left only a pointer in a.png; 'git lfs pull' fetches the content.",
                    "Windows line ends (CRLF) keep b.sh from starting; save scripts with LF."), packed.notes());
        }
    }

    @Test
    void aRepositoryThatGitCannotReadStillGivesItsPatterns() throws Exception {
        Path app = Folders.write(temp, ".git/info/exclude=a", ".gitignore=b", "app/a=", "app/b=", "app/c=").resolve("app");
        assertEquals(Set.of("c"), sent(app));
        assertTrue(open(app).select().notes().getFirst().startsWith("git is missing or cannot read"));
    }

    @Test
    @Needs(Prerequisite.GIT)
    void whatIsSentIsWhatGitLists() throws Exception {
        Random random = Folders.seeded();
        List<String> patterns = List.of("a", "/a", "b/", "*", "*/", "**/f", "a/**", "a/*/g", "f", "/g", "[ab]/f", "b/a");
        Path top = Folders.write(temp, "f=", "g=", "a/f=", "a/g=", "a/a/f=", "a/b/f=", "a/b/g=", "a/b/a/g=", "b/a/f=", "b/g=");
        git(top, "init", "add a/b/f");
        for (int round = 0; round < 20; round++) {
            for (String folder : List.of("", "a/", "a/b/")) {
                Files.write(top.resolve(folder + ".gitignore"), random.ints(2, 0, patterns.size())
                        .mapToObj(index -> (random.nextBoolean() ? "!" : "") + patterns.get(index)).toList());
            }
            Path folder = random.nextBoolean() ? top : top.resolve("a");
            assertEquals(git(folder, "ls-files -co --exclude-standard").lines().filter(path -> !path.endsWith("ignore"))
                    .collect(Collectors.toSet()), sent(folder), "round " + round);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *.md                 | Dockerfile d/b.md d/e/c
            **/*.md              | Dockerfile d/e/c
            **.md                | Dockerfile d/e/c
            ./x/../d/ ;/a.md/;.  | Dockerfile
            d;! d/e/c            | Dockerfile a.md d/e/c
            !d/e/c;d             | Dockerfile a.md
            *;!**/c              | .lazuli.Dockerfile d/e/c
            d/**;[!b].md;#a.md   | Dockerfile a.md
            """)
    void aDockerignoreHasDockersRules(String patterns, String expected) throws Exception {
        Path folder = Folders.write(temp, ".dockerignore=" + patterns.replace(';', '\n'), "Dockerfile=FROM a", "a.md=", "d/b.md=",
                "d/e/c=");
        SourceFolder.Selected context = open(folder).selectFor("Dockerfile");
        assertEquals(Set.of(expected.split(" ")), files(context));
        assertEquals(Optional.of("FROM a"), context.tree().text(context.dockerfile().orElseThrow()));
        assertEquals(4, sent(folder).size());
    }

    @Test
    void aDockerfileOutsideItsContextBringsItsOwnPatterns() throws Exception {
        Path top = Folders.write(temp, "Web=", "Web.dockerignore=a", "app/.dockerignore=b", "app/a=", "app/b=");
        assertEquals(Set.of(".lazuli.Dockerfile", "b"), files(open(top.resolve("app")).selectFor("../Web")));
    }

    @Test
    void noLineOfADockerignoreBreaksItsReader() throws Exception {
        Random random = Folders.seeded();
        Item.Folder top = DiskFolder.of(Folders.write(temp, "a/a/a/a="));
        for (int round = 0; round < 1_000; round++) {
            String line = random.ints(random.nextInt(9), 0, 12).mapToObj(at -> "a**/.![]\\ ?^".substring(at, at + 1))
                    .collect(Collectors.joining());
            assertTrue(Selection.of(new DockerIgnore("*\n!" + line + "\n!a/a/a").filter(top), any -> true).tree()
                    .isFile("a/a/a/a"), line);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REQUIRED | server.js=;package.json={"dependencies":{"a":""}}
            REQUIRED | Procfile=web: node a;package.json={"dependencies":{"a":""}}
            REQUIRED | index.html=;package.json={"scripts":{"build":"vite"}}
            REQUIRED | service.conf=roles.web.site=dist;package.json={}
            REQUIRED | service.conf=build=make
            REQUIRED | pom.xml=
            REQUIRED | Dockerfile=
            REQUIRED | Procfile=web: a;requirements.txt=;.venv/pyvenv.cfg=;.venv/bin/python->/usr/bin/python3
            OPTIONAL | Procfile=web: a;requirements.txt=
            OPTIONAL | Procfile=web: python3 a;package.json={"dependencies":{"b":""}}
            OPTIONAL | server.js=;package.json={"dependencies":{"a":""}};node_modules/a->.pnpm/a/a;node_modules/.pnpm/a/a/i=
            OPTIONAL | service.conf=roles.web.site=".";package.json={}
            OPTIONAL | pom.xml=;target/a.jar=
            OPTIONAL | Dockerfile=;index.html=
            OPTIONAL | Procfile=wrong;pom.xml=
            REQUIRED | main.py=
            REQUIRED | index.js=
            REQUIRED | server.js=
            REQUIRED | Pipfile=;app.py=
            NONE     | index.html=;index.js=;server.js=
            NONE     | Procfile=web: python3 main.py;main.py=;Pipfile=
            NONE     | index.html=
            NONE     | notes.txt=
            """)
    void onlyAFolderThatWouldBeRefusedNeedsABuild(BuildNeed need, String items) throws Exception {
        assertEquals(need, open(Folders.write(temp, items.split(";"))).need(Recipes::recognizes));
    }
}
