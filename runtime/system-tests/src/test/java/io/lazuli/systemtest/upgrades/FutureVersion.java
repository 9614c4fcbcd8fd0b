package io.lazuli.systemtest.upgrades;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.testing.process.LazuliCloud;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A copy of the shipped distribution, of a version that understands one more format level. A message that nodes send
 * each other all the time has one more component there, and from that level on batches of rows are entries of a kind
 * that this version does not know. The few sources are changed and compiled here; their classes go into the node's own
 * jar, which comes first on the class path.
 */
final class FutureVersion {

    /** The level that only the future understands. */
    static final int LEVEL = FormatLevel.UNDERSTOOD.highest() + 1;

    private static final String LEVELS = "runtime/base/kernel/src/main/java/io/lazuli/kernel/FormatLevel.java";
    private static final String STORE = "storage/engine/store/src/main/java/io/lazuli/storage/store/";

    private FutureVersion() {}

    /** @return its launcher, in {@code directory}, which is empty before */
    static Path build(Path directory) throws IOException {
        Path checkout = LazuliCloud.launcher().getParent().getParent().getParent();
        Path distribution = directory.resolve("lazuli");
        copy(checkout.resolve("runtime/node/target/lazuli"), distribution);
        Path sources = directory.resolve("sources");
        int lowest = FormatLevel.UNDERSTOOD.lowest();
        change(checkout, sources, LEVELS,
                "FormatRange(" + lowest + ", " + FormatLevel.UNDERSTOOD.highest() + ")",
                "FormatRange(" + lowest + ", " + LEVEL + ")",
                "public void learn(int level) {",
                "public static volatile int learned; public void learn(int level) { learned = Math.max(learned, level);");
        change(checkout, sources, STORE + "keeper/LeaderBoardActor.java",
                "record Leadership(int group, long term, int voters, List<String> nodes)",
                "record Leadership(int group, long term, int voters, List<String> nodes, String added)",
                "new Leadership(group, term, voters.size(), nodes)",
                "new Leadership(group, term, voters.size(), nodes, \"by the future\")");
        change(checkout, sources, STORE + "format/EntryFormat.java",
                "target.put(BATCH)",
                "target.put(io.lazuli.kernel.FormatLevel.learned >= " + LEVEL + " ? (byte) 99 : BATCH)",
                "case BATCH ->", "case BATCH, 99 ->");
        addClasses(distribution, compile(distribution.resolve("lib"), sources, directory.resolve("classes")));
        return distribution.resolve("bin/lazuli");
    }

    /** Without the archives for fast starts, which do not fit. Its launcher finds no place for new ones, which cost too much. */
    private static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(each -> !each.startsWith(source.resolve("archives"))).toList()) {
                Files.copy(file, target.resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Path launcher = target.resolve("bin/lazuli");
        Files.writeString(launcher, Files.readString(launcher).replaceFirst("\n", "\nLAZULI_CACHE=/dev/null\n"));
    }

    /** @param replacements each text that the source must have, and what is there instead */
    private static void change(Path checkout, Path sources, String name, String... replacements) throws IOException {
        String text = Files.readString(checkout.resolve(name));
        for (int i = 0; i < replacements.length; i += 2) {
            if (!text.contains(replacements[i])) {
                throw new AssertionError(name + " no longer has '" + replacements[i] + "': change this test, too");
            }
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        Path changed = sources.resolve(name);
        Files.createDirectories(changed.getParent());
        Files.writeString(changed, text);
    }

    private static Path compile(Path libraries, Path sources, Path classes) throws IOException {
        Files.createDirectories(classes);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter complaints = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null);
                Stream<Path> jars = Files.list(libraries); Stream<Path> changed = Files.walk(sources)) {
            String classPath = jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
            List<String> options = List.of("--release", "25", "-proc:none", "-cp", classPath, "-d", classes.toString());
            var units = manager.getJavaFileObjectsFromPaths(changed.filter(Files::isRegularFile).toList());
            if (!compiler.getTask(complaints, manager, null, options, null, units).call()) {
                throw new AssertionError("the future does not compile:\n" + complaints);
            }
        }
        return classes;
    }

    private static void addClasses(Path distribution, Path classes) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (Stream<Path> libraries = Files.list(distribution.resolve("lib"))) {
            libraries.filter(library -> library.getFileName().toString().startsWith("lazuli-node-")).forEach(jars::add);
        }
        try (FileSystem jar = FileSystems.newFileSystem(jars.getFirst()); Stream<Path> files = Files.walk(classes)) {
            files.filter(Files::isRegularFile).forEach(file -> {
                Path entry = jar.getPath("/" + classes.relativize(file));
                try {
                    Files.createDirectories(entry.getParent());
                    Files.copy(file, entry, StandardCopyOption.REPLACE_EXISTING);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
