package io.lazuli.packing;

import static io.lazuli.testsupport.HostileText.repeat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.CronSchedule;
import io.lazuli.packing.compose.ComposeException;
import io.lazuli.packing.compose.ComposeFile;
import io.lazuli.packing.compose.ComposeOptions;
import io.lazuli.packing.compose.DeployTarget;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.dockerfile.BuildahScript;
import io.lazuli.packing.dockerfile.Dockerfile;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageArchive;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.testsupport.HostileText;
import io.lazuli.testsupport.SmallHeap;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class HostileInputTest {

    @Test
    void noParserFillsASmallHeapOrTheStack(@TempDir Path directory) throws IOException, InterruptedException {
        SmallHeap.check(Properties.class, 96, TestSeed.get(), directory);
    }

    /** They run in the small heap. Each parser gives a result or its own kind of refusal. */
    public static final class Properties {

        private static final int TEXT_CHARS = 250 << 10;
        private static final String[] JSON =
                {"[", "{\"a\":", "{},", "[],", "\"k<n>\":1,", "9", "1e9", "\"", "\\u0000", "/*", "]"};

        private Properties() {}

        private interface Parser {
            Object parse() throws Exception;
        }

        private static void survive(Class<? extends Exception> refusal, Parser parser) {
            try {
                parser.parse();
            } catch (Exception e) {
                if (!refusal.isInstance(e)) {
                    throw new AssertionError("the parser has no refusal for this", e);
                }
            }
        }

        private static void assertRefused(Class<? extends Exception> refusal, String part, Executable parser) {
            String message = assertThrows(refusal, parser).getMessage();
            assertTrue(message.contains(part), message);
        }

        private static Item.File file(String text) {
            byte[] bytes = text.getBytes(UTF_8);
            return new Item.File(bytes.length, Item.Mode.PLAIN, 0, () -> new ByteArrayInputStream(bytes));
        }

        private static String compose(Path directory, String yaml, String env) throws IOException, ComposeException {
            Files.writeString(directory.resolve(".env"), env);
            return ComposeFile.read(Files.writeString(directory.resolve("compose.yaml"), yaml),
                    new ComposeOptions(Map.of(), List.of(), List.of(), true, List.of(), List.of(), Optional.empty()),
                    DeployTarget.UNKNOWN)
                    .serviceConf();
        }

        public static void yamlAnchorsAndMergeKeys(Random random, Path directory) {
            String services = "services:\n" + repeat("  s<n>: *s\n", 100);
            assertRefused(ComposeException.class, "expands to more than", () -> compose(directory, "x-a: &a " + "x".repeat(99_999)
                    + "\nx-s: &s {image: a, command: [" + "*a,".repeat(500 + random.nextInt(9_999)) + "]}\n" + services, ""));
            assertRefused(ComposeException.class, "100000 keys", () -> compose(directory, "{" + "a,".repeat(500_000) + "}", ""));
            assertRefused(ComposeException.class, "100 levels deep", () -> compose(directory,
                    "x-0: &m0 {image: a}\n" + repeat("x-<n>: &m<n> {<<: *m<p>}\n", 900) + "services: {a: *m900}", ""));
            for (int round = 0; round < 8; round++) {
                String yaml = "x-0: &m0 {image: a, K: V}\n" + repeat("x-<n>: &m<n> {<<: [*m<p>, *m<p>]}\n", random.nextInt(60))
                        + "x-s: &s\n  image: a\n  environment: " + HostileText.of(random, 20_000, "[", "{a: ", "{<<: ", "*m0",
                                "&a ", "- ", "\n    K<n>: v", "\n    <<: *s", "\n  k<n>: *m0", "? ", "x") + "\n" + services;
                survive(ComposeException.class, () -> compose(directory, yaml, ""));
            }
        }

        public static void composeVariables(Random random, Path directory) {
            String env = "A=" + "x".repeat(100_000);
            assertRefused(ComposeException.class, "expands to more than", () -> compose(directory,
                    "services: {a: {image: a, environment: {" + repeat("K<n>: $A, ", 2_000) + "}}}", env));
            assertRefused(ComposeException.class, "expands to more than", () -> compose(directory,
                    "x-s: &s {image: a, env_file: .env}\nservices:\n" + repeat("  s<n>: *s\n", 100),
                    env + "\n" + repeat("K<n>=$A\n", 30)));
            for (int round = 0; round < 5; round++) {
                String value = HostileText.of(random, 50_000, "$A", "${A}", "${N:-", "}", "$$", "${A:+$A$A}", " ", "$N<n>");
                survive(ComposeException.class,
                        () -> compose(directory, "services: {a: {image: a, command: '" + value + "'}}", env));
            }
        }

        public static void dotEnv(Random random, Path directory) {
            String yaml = "services: {a: {image: a, env_file: .env}}";
            assertRefused(ComposeException.class, "more than", () -> compose(directory, yaml,
                    "K0=x\n" + repeat("K<n>=$K<p>$K<p>\n", 30 + random.nextInt(99))));
            for (int round = 0; round < 10; round++) {
                String env = "K0=xxxx\nCOMPOSE_PROFILES=a" + HostileText.of(random, TEXT_CHARS, "\nK<n>=$K<p>$K<p>", "$K0", " ",
                        "\nK<n>=$K<p>.", "\nK<n>=$N", "\"", "\\", "${N:-", "\n", "\nexport ", " #");
                survive(ComposeException.class, () -> compose(directory, yaml, env));
            }
        }

        private static BuildahScript dockerfile(String text) throws IOException, PackingException {
            return BuildahScript.of(new Dockerfile(text, "", Map.of(), "amd64"),
                    new BuildahInputs(Map.of(), Set.of(), Set.of(), 28, path -> path, 0, Set.of()));
        }

        public static void dockerfileArguments(Random random, Path directory) {
            String start = "FROM scratch AS s0\nARG K0=xxxx\n";
            assertRefused(PackingException.class, "expand to more than",
                    () -> dockerfile(start + repeat("ARG K<n>=$K<p>$K<p>\n", 30 + random.nextInt(99))));
            for (int round = 0; round < 10; round++) {
                String text = start + "ENV A=" + HostileText.of(random, TEXT_CHARS, "\nARG K<n>=$K<p>$K<p>", "\nENV A=$A$A",
                        "$K0", "${N:-", "${N:-\"", "}", "\\\n", " ", "\nFROM s<p> AS s<n>", "\nWORKDIR a", "\nCMD ", "[",
                        "\nRUN <<E", "\nCOPY --from=s0 a b", "\nRUN --mount=type=cache,target=a true", "\nEXPOSE <n>");
                survive(PackingException.class, () -> dockerfile(text));
            }
        }

        public static void ignorePatterns(Random random, Path directory) throws IOException, PackingException {
            List<String> path = Collections.nCopies(20, "a".repeat(100));
            Tree tree = new Tree();
            tree.add(String.join("/", path.subList(0, 3)), file(""));
            for (int round = 0; round < 10; round++) {
                String line = HostileText.of(random, 2_000, "*a", "**/", "*/", "[a-z]", "[", "?*", "\\", "[[:alpha:]]*") + "b*";
                LongAdder steps = new LongAdder();
                IgnoreRule.parse(line, 0, steps).orElseThrow().matches(path, true);
                assertTrue(steps.sum() <= 4L * (line.length() + 100) * String.join("/", path).length(), line);
                String text = HostileText.of(random, 20_000, line, line + "\n", "*<n>\n", "!*\n");
                tree.add(".gitignore", file(text));
                tree.add(Selection.IGNORE_FILE, file(text));
                survive(PackingException.class, () -> Selection.of(new DockerIgnore(text)
                        .filter(new GitIgnore(Optional.empty(), Map.of(), List.of()).filter(tree.top())), any -> true));
            }
            Tree nested = new Tree();
            Item.File patterns = file(("*" + "x".repeat(99) + "\n").repeat(2_000));
            for (int depth = 0; depth < 90; depth++) {
                nested.add("a/".repeat(depth) + ".gitignore", patterns);
            }
            assertRefused(IOException.class, "300000 characters", () ->
                    Selection.of(new GitIgnore(Optional.empty(), Map.of(), List.of()).filter(nested.top()), any -> true));
        }

        private static Object pack(Path directory, byte[] archive) throws IOException, PackingException {
            try (Packed packed = Packer.pack(Files.write(directory.resolve("archive"), archive), directory)) {
                return packed.file();
            }
        }

        /** Members of gzip can follow each other, so one block is compressed only once. */
        private static byte[] gzip(byte[] head, byte[] block, int blocks) throws IOException {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (byte[] part : List.of(head, block)) {
                ByteArrayOutputStream member = new ByteArrayOutputStream();
                try (OutputStream out = new GZIPOutputStream(member)) {
                    out.write(part);
                }
                for (int copy = all.size() == 0 ? 1 : blocks; copy > 0; copy--) {
                    member.writeTo(all);
                }
            }
            return all.toByteArray();
        }

        private static byte[] damaged(Random random, byte[] archive) {
            byte[] bytes = archive.clone();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                int at = random.nextInt(bytes.length - 4);
                Arrays.fill(bytes, at, at + 1 + random.nextInt(4), (byte) (random.nextBoolean() ? 0x7f : random.nextInt()));
            }
            return bytes;
        }

        public static void tarAndGzip(Random random, Path directory) throws IOException {
            byte[] hugeName = Arrays.copyOf(new TestTar().file("a".repeat(200), "").bytes(), 512);
            System.arraycopy("07777777777".getBytes(UTF_8), 0, hugeName, 124, 11);
            byte[] letters = "a".repeat(1 << 20).getBytes(UTF_8);
            assertRefused(PackingException.class, "damaged", () -> pack(directory, gzip(hugeName, letters, 1_000)));
            assertRefused(PackingException.class, "empty parts", () -> pack(directory, gzip(new byte[0], new byte[0], 50_000)));
            TestTar deep = new TestTar();
            for (int i = 0; i < 2_100; i++) {
                deep.file(i + "/a".repeat(99), "");
            }
            assertRefused(PackingException.class, "200000 files", () -> pack(directory, deep.gzip()));
            TestTar plain = new TestTar().file("index.html", "x").symlink("b".repeat(150), "index.html")
                    .hardLink("c", "index.html");
            for (int round = 0; round < 60; round++) {
                survive(PackingException.class, () -> pack(directory, damaged(random, plain.bytes())));
                survive(PackingException.class, () -> pack(directory, damaged(random, plain.gzip())));
            }
        }

        public static void zip(Random random, Path directory) throws IOException {
            ByteArrayOutputStream plain = new ByteArrayOutputStream();
            try (ZipOutputStream out = new ZipOutputStream(plain)) {
                for (String name : List.of("index.html", "a/b", "META-INF/MANIFEST.MF")) {
                    out.putNextEntry(new ZipEntry(name));
                    out.write("Manifest-Version: 1\n".repeat(99).getBytes(UTF_8));
                }
            }
            for (int round = 0; round < 100; round++) {
                survive(PackingException.class, () -> pack(directory, damaged(random, plain.toByteArray())));
            }
            // The JDK skips the last end record, whose comment is too short, and would read what the one before it names.
            int listBytes = (200 + random.nextInt(99)) << 20;
            ByteBuffer ends = ByteBuffer.allocate(2 * ZipFile.ENDHDR + 1).order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(0, (int) ZipFile.ENDSIG).putInt(ZipFile.ENDSIZ, listBytes)
                    .putShort(ZipFile.ENDCOM, (short) (ZipFile.ENDHDR + 1)).putInt(ZipFile.ENDHDR, (int) ZipFile.ENDSIG);
            try (RandomAccessFile sparse = new RandomAccessFile(directory.resolve("two.zip").toFile(), "rw")) {
                sparse.seek(listBytes);
                sparse.write(ends.array());
            }
            assertRefused(PackingException.class, "64 MiB", () -> Packer.pack(directory.resolve("two.zip"), directory));
        }

        public static void links(Random random, Path directory) throws PackingException {
            Tree tree = new Tree();
            String folder = ("d".repeat(250) + "/").repeat(11);
            tree.add(folder + "far", new Item.Link("a/../".repeat(190) + "a"));
            tree.add("l0", new Item.Link(folder.substring(0, 1_004) + "m"));
            tree.add(folder.substring(0, 1_004) + "m", new Item.Link(folder.substring(0, 1_004) + "m"));
            tree.add(folder.substring(0, 2_008) + "m", new Item.Link(folder.substring(0, 753) + "far"));
            for (int i = 5_000 + random.nextInt(999); i > 0; i--) {
                tree.add("l" + i, new Item.Link("l0"));
            }
            assertRefused(PackingException.class, "too long to follow", () -> TreeCheck.check(tree));
        }

        public static void imagesAndTheirJson(Random random, Path directory) throws IOException, ImageException {
            byte[] longName = new TestTar().directory("d".repeat(15_000), 0755).bytes();
            Path archive = Files.write(directory.resolve("image"),
                    gzip(new byte[0], Arrays.copyOf(longName, longName.length - 1_024), 20_000));
            assertEquals(Optional.empty(), ImageArchive.open(archive, directory));
            for (int round = 0; round < 10; round++) {
                byte[] json = ("{\"config\":[" + HostileText.of(random, 2 << 20, JSON)).getBytes(UTF_8);
                assertThrows(ImageException.class, () -> ImageManifest.parse(json));
                assertThrows(ImageException.class, () -> new ImageManifest(Digests.blobOf(json), List.of()).image(json));
            }
        }

        public static void filesOfRecipesAndRoles(Random random, Path directory) throws PackingException {
            String[] lines = {" ", "\n", "a", "1", ".", "#", ":", "w<n>: x\n", "-", "\u0301", "a = Flask("};
            String[] xml = {"<!--", "<java.version>", "<TargetFramework>", "<", "&a;", "'Microsoft.NET.Sdk.Web'", " "};
            Map<String, String[]> fragments = Map.of("package.json", JSON, "global.json", JSON, "pom.xml", xml, "a.csproj", xml,
                    "pyproject.toml", new String[] {"a.", "a=[", "a={", "[", "a=1\n", "[t<n>]\n", "[[a]]\n", "a=1", "9", "\""},
                    "Procfile", lines, ".nvmrc", lines, ".python-version", lines, "app.py", lines, "system.properties", lines);
            Map<String, String> beside = Map.of("global.json", "a.csproj", ".nvmrc", "package.json",
                    ".python-version", "requirements.txt", "app.py", "requirements.txt", "system.properties", "pom.xml");
            for (String name : fragments.keySet().stream().sorted().toList()) {
                for (int round = 0; round < 5; round++) {
                    Tree tree = new Tree();
                    tree.add(beside.getOrDefault(name, name), file("{}"));
                    tree.add(name, file(HostileText.of(random, TEXT_CHARS / 2, fragments.get(name))));
                    survive(PackingException.class, () -> Recipes.plan(tree, Optional.empty()));
                    survive(PackingException.class, () -> RoleFinder.find(tree));
                }
            }
            for (String toml : List.of("a.".repeat(100_000) + "a=1", "a=" + "[".repeat(200_000), "a={".repeat(80_000),
                    "[" + "a.".repeat(100_000) + "a]", "a=" + "9".repeat(200_000), "project.requires-python=1e999999999")) {
                Tree tree = new Tree();
                tree.add("pyproject.toml", file(toml));
                survive(PackingException.class, () -> Recipes.plan(tree, Optional.empty()));
            }
        }

        public static void cron(Random random, Path directory) {
            List<String> items =
                    List.of("*", "*/1", "*/7", "0", "2", "29", "30", "31", "1-5", "sun", "9999", "1,".repeat(45) + "1");
            int accepted = 0;
            for (int round = 0; round < 2_000; round++) {
                String text = round % 100 == 0 ? HostileText.of(random, TEXT_CHARS, "*", " ", "1,", "1-", "/")
                        : Stream.generate(() -> items.get(random.nextInt(items.size()))).limit(5)
                                .collect(Collectors.joining(" "));
                long after = random.nextLong(4_000_000_000_000L);
                try {
                    assertTrue(CronSchedule.parse(text, ZoneId.of("Australia/Lord_Howe")).nextMillis(after) > after, text);
                    accepted++;
                } catch (IllegalArgumentException refused) {
                    assertFalse(refused.getMessage().isBlank());
                }
            }
            assertTrue(accepted > 0);
        }
    }
}
