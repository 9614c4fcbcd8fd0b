package io.lazuli.packing.dockerfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DockerfileTest {

    private static final ImageConfig BASE = new ImageConfig(List.of(), List.of(), Map.of("HOME", "/home/app"), "/srv", "", "",
            List.of(), List.of("/old"), ImageConfig.HealthCheck.NONE);

    private static Dockerfile read(String text, String target) throws PackingException {
        return new Dockerfile(text, target, Map.of("GIVEN", "22"), "amd64");
    }

    private static BuildahScript script(String text, SourcePattern... unmatched) throws PackingException, IOException {
        Dockerfile file = read(text, "");
        Map<String, BuildahInputs.LocalImage> images =
                file.images().stream().collect(Collectors.toMap(one -> one, one -> new BuildahInputs.LocalImage("ID", BASE)));
        return BuildahScript.of(file,
                new BuildahInputs(images, Set.of("TOKEN"), Set.of(), 28, path -> path, 512, Set.of(unmatched)));
    }

    private static String lastLine(String text) throws PackingException, IOException {
        return script(text).text().lines().toList().getLast();
    }

    @Test
    void onlyTheImagesOfTheTargetAreNeeded() throws PackingException {
        String text = """
                ARG GIVEN=20
                ARG TAG="${GIVEN}-${FLAVOUR:-slim}${TARGETVARIANT:+x}"
                from --platform=linux/x86_64 node:$TAG as Node
                FROM --platform=linux/arm64 other AS build-arm64
                FROM node AS build-amd64
                COPY --from=later /a /a
                RUN --mount=target=/m,from=r.invalid/mounted <<EOF
                FROM nothing
                EOF
                FROM r.invalid/late AS later
                FROM build-$TARGETARCH
                """;
        assertEquals(List.of("docker.io/library/node:22-slim", "r.invalid/late:latest", "r.invalid/mounted:latest"),
                read(text, "").images());
        assertEquals(Optional.of("docker.io/library/node:22-slim"), read(text, "").baseImage());
        assertEquals(List.of("r.invalid/late:latest"), read(text, "LATER").images());
        assertThrows(PackingException.class, () -> read(text, "absent"));
    }

    @Test
    void aCommandReachesItsShellAsItIsWritten() throws Exception {
        assertEquals("RUN a\\b  c", lastLine("# escape=`\nFROM a\nrun a\\b ` \n\n# no\n c"));
        for (String command : List.of("echo $((1 << 20)) '<<EOF'", "cat <<<word", "[ -f a ] && b ${c%d}", "[\"a\", \"<<B\"]")) {
            assertEquals("RUN " + command, lastLine("FROM a\nRUN " + command));
        }
        assertEquals(List.of("cat << 'A' <<B\n# $x \\\nA\n\nB\n"),
                List.copyOf(script("FROM a\nRUN cat << 'A' <<B\n# $x \\\nA\n\nB").documents().values()));
    }

    @Test
    void everyTmpfsHasASize() throws Exception {
        assertEquals("RUN --mount=type=tmpfs,target=/t,tmpfs-size=8m a",
                lastLine("FROM a\nRUN --mount=type=tmpfs,size=8m,dst=/t a"));
        for (String size : List.of("", ",size=0", ",tmpfs-size=0k", ",size=16e")) {
            assertEquals("RUN --mount=type=tmpfs,target=/t,tmpfs-size=512m a",
                    lastLine("FROM a\nRUN --mount=type=tmpfs" + size + ",dst=/t a"));
        }
    }

    @Test
    void pathsFollowTheVariablesAndTheDirectoryOfTheirStage() throws Exception {
        String text =
                "FROM a AS b\nENV D one\nARG D=two\nWORKDIR $D\nVOLUME [\"$HOME/\"]\nFROM b\nRUN --mount=type=cache,dst=x y";
        assertEquals("RUN --mount=type=cache,target=/srv/one/x y", lastLine(text));
        assertEquals(Set.of("/old", "/home/app"), script(text).volumes());
    }

    @Test
    void thePortsAreThoseOfTheStagesThatMakeTheResult() throws Exception {
        assertEquals(List.of(81, 90, 8081), script("""
                FROM a AS tool
                EXPOSE 1
                FROM a AS base
                ENV P=8081
                EXPOSE $P 53/udp
                FROM base
                COPY --from=tool b c
                EXPOSE "81/TCP" 90-92
                """).ports());
    }

    @Test
    void aPatternWithoutAMatchIsSkippedOnlyForItsOwnOrigin() throws Exception {
        String text = "FROM a\nENV P=b*\nCOPY [\"./$P\", \"c d\", \"e/\"]\nADD b* e/\nCOPY --from=a b* e/\nCOPY f e/";
        BuildahScript script = script(text, new SourcePattern("", "/b*"), new SourcePattern("", "/f"));

        assertTrue(script.text().endsWith("\nCOPY [\"c d\",\"e/\"]\nCOPY --from=ID b* e/\nCOPY f e/\n"), script.text());
        assertEquals(2, script.notes().size());
    }

    @Test
    void onlyASymbolicModeNeedsAFurtherStage() throws Exception {
        assertEquals("COPY --chmod=0755 b c", lastLine("FROM a\nCOPY --chmod=0755 b c"));
        for (String mode : List.of("+x", "u+x", "a+rX", "u=rwx,go=rx", "g-w", "g=u", "o=", "u+r-w", "${M:-+x}")) {
            assertEquals("COPY --chown=app --from=line-2.chmod /copied/* c",
                    lastLine("FROM a\nCOPY --chmod=" + mode + " --chown=app b c"));
        }
        for (String mode : List.of("x", "u", "+x,", "789", "+x;id", "g=uo")) {
            String message = assertThrows(PackingException.class, () -> script("FROM a\nCOPY --chmod=" + mode + " b c"))
                    .getMessage();
            assertTrue(message.startsWith("line 2: '" + mode + "' is no mode"), message);
        }
    }

    @Test
    void aSecretThatNoStepGetsIsNamed() throws Exception {
        assertEquals(2, script("FROM a\nARG TOKEN\nRUN --mount=type=secret,id=other b").notes().size());
    }

    @Test
    void whatCannotBeBuiltIsRefusedWithItsReason() {
        Map.ofEntries(
                Map.entry("# only this", "no FROM"), Map.entry("F\0R\0", "UTF-8"), Map.entry("RUN a", "line 1: only ARG"),
                Map.entry("# syntax=r.invalid/other\nFROM a", "only Docker"), Map.entry("FROM a:$V", "need an ARG"),
                Map.entry("FROM a\n\nRNU b", "line 3: 'RNU'"), Map.entry("FROM --platform=linux/arm64 a", "linux/amd64"),
                Map.entry("FROM a\nRUN <<E\nb", "ends the here-document"), Map.entry("FROM a\nCOPY --from=0 b c", "own result"),
                Map.entry("FROM a\nCOPY --parents b c", "buildah 1.40"), Map.entry("FROM a\nRUN --mount=type=ssh b", "SSH"),
                Map.entry("FROM a\nRUN --security=insecure b", "further rights"),
                Map.entry("FROM a\nCOPY <<../b c\n../b", "write COPY"),
                Map.entry("FROM a" + "\nWORKDIR folder".repeat(999), "too long"),
                Map.entry("FROM a\nRUN --mount=type=secret,id=a-b,required c", "--build-secret A_B="),
                Map.entry("ARG A=a\n" + "ARG A=$A$A\n".repeat(40), "256 KiB"),
                Map.entry("FROM a\nRUN " + "--mount=dst=a ".repeat(999) + "b", "256 flags"),
                Map.entry(IntStream.range(0, 2_000).mapToObj(i -> " A" + i + "=")
                        .collect(Collectors.joining("", "FROM a\nENV", "")), "1000 variables"),
                Map.entry("FROM " + "${A:-".repeat(9_999), "$NAME"))
                .forEach((text, part) -> {
                    String message = assertThrows(PackingException.class, () -> script(text), part).getMessage();
                    assertTrue(message.contains(part), message);
                });
    }

    @Test
    void anyTextIsTranslatedOrRefusedAndSurvivesQuoting() throws Exception {
        List<String> parts = List.of("\nFROM ", "\nRUN ", "\nCOPY ", "\nADD ", "\nARG ", "\nENV ", "\nVOLUME ", "\nWORKDIR ",
                " AS ", "--mount=", "--from=", "type=secret", "from", "<<", "\na\n", "a", "0", " ", "\\", "\n", "$", "${", "}",
                ":-", "=", ",", "'", "\"", "[", "]", "null", "#", "--chmod=", "+x", "*");
        Random random = new Random(TestSeed.get());
        Instruction any = new Instruction(1, "ARG", List.of(), "", List.of());
        for (int round = 0; round < 3_000; round++) {
            String text = parts.get(random.nextInt(8))
                    + random.ints(random.nextInt(8), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            assertEquals(text, new DockerfileWords('\\').expand(any, DockerfileWords.quote(text), Map.of()));
            try {
                assertTrue(script("FROM a" + text).text().contains("\nFROM "), text);
            } catch (PackingException e) {
                assertTrue(e.getMessage().startsWith("line "), e.getMessage());
            }
        }
    }
}
