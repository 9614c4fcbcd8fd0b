package io.lazuli.cli.project;

import io.lazuli.packing.JarPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/**
 * Brings the jar that Maven has made of a {@link PlainPom} up to date. It compiles all sources each time, as Maven does, so
 * constants and deleted classes need no care. It leaves {@code target/classes} alone, so Maven still notices the changes.
 */
final class QuickBuild {

    /** The compiler must fit into the heap of the command line. */
    private static final long MAX_INPUT_BYTES = 4 << 20;
    private static final String JAVA = "src/main/java/";
    private static final String RESOURCES = "src/main/resources/";
    /** Maven skips some other names, and has rules of its own for package-info.java and module-info.java. */
    private static final Pattern PLAIN_SOURCE = Pattern.compile(JAVA + "(\\p{Ll}[\\p{L}\\w]*/)*[\\p{L}\\w$]+\\.java");
    private static final Pattern NOT_JUST_COPIED = Pattern.compile("(?i).*\\.(class|jar|mf)|META-INF/(maven|services)/.*");
    /** Maven writes one where the compiler does not. */
    private static final String PACKAGE_INFO = "/package-info.class";

    private final Path jar;
    private final JavacCall javac;
    private final Map<Path, Sources.Fingerprint> libraries;
    private Map<Path, Sources.Fingerprint> jarAsWritten;
    private Sources packed;
    private Set<String> packedClasses;

    /** Proves that the sources give the classes of Maven's jar, byte for byte. That also warms up the compiler. */
    QuickBuild(Sources sources, JavacCall javac, Path jar) throws IOException, NeedsMavenException {
        this.jar = jar;
        this.javac = javac;
        this.libraries = Sources.fingerprints(javac.libraries());
        this.jarAsWritten = Sources.fingerprints(List.of(jar));
        this.packed = sources;
        javac.checkLibraries();
        Map<String, byte[]> classes = compile(sources).classes();
        this.packedClasses = Set.copyOf(classes.keySet());
        try (JarFile ofMaven = new JarFile(jar.toFile())) {
            String jdk = ofMaven.getManifest() == null ? ""
                    : ofMaven.getManifest().getMainAttributes().getValue("Build-Jdk-Spec");
            NeedsMavenException.unless(Integer.toString(Runtime.version().feature()).equals(jdk), "it may run on another JDK");
            NeedsMavenException.unless(hasExactly(ofMaven, classes), "its last jar does not match the sources");
        }
    }

    private static boolean hasExactly(JarFile jar, Map<String, byte[]> classes) throws IOException {
        for (Map.Entry<String, byte[]> compiled : classes.entrySet()) {
            ZipEntry entry = jar.getEntry(compiled.getKey());
            if (entry == null || !Arrays.equals(compiled.getValue(), jar.getInputStream(entry).readAllBytes())) {
                return false;
            }
        }
        return jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class") && !name.endsWith(PACKAGE_INFO))
                .allMatch(classes::containsKey);
    }

    /** Returns the compiler's errors. If there are any, the jar stays as it is. */
    List<String> update(Sources sources) throws IOException, NeedsMavenException {
        NeedsMavenException.unless(libraries.equals(Sources.fingerprints(javac.libraries())), "a library has changed");
        NeedsMavenException.unless(jarAsWritten.equals(Sources.fingerprints(List.of(jar))), jar.getFileName() + " has changed");
        Map<String, byte[]> entries = changedResources(sources);
        JavacCall.Result compiled = compile(sources);
        if (compiled.errors().isEmpty()) {
            entries.putAll(compiled.classes());
            JarPatch.apply(jar, packedClasses, entries);
            jarAsWritten = Sources.fingerprints(List.of(jar));
            packed = sources;
            packedClasses = Set.copyOf(compiled.classes().keySet());
        }
        return compiled.errors();
    }

    /** By their names in the jar. Refuses every other change but those of plain sources and of tests, which are not built. */
    private Map<String, byte[]> changedResources(Sources sources) throws IOException, NeedsMavenException {
        Map<String, byte[]> contents = new HashMap<>();
        long bytes = 0;
        try (JarFile present = new JarFile(jar.toFile())) {
            for (Path file : sources.changedSince(packed)) {
                String path = sources.project().relativize(file).toString();
                if (!PLAIN_SOURCE.matcher(path).matches() && !path.startsWith("src/test/")) {
                    String name = path.startsWith(RESOURCES) ? path.substring(RESOURCES.length()) : "";
                    boolean edited = sources.files().containsKey(file) && packed.files().containsKey(file);
                    bytes += edited ? sources.files().get(file).bytes() : 0;
                    NeedsMavenException.unless(edited && bytes <= MAX_INPUT_BYTES && present.getEntry(name) != null
                            && !NOT_JUST_COPIED.matcher(name).matches(), path + " has changed");
                    contents.put(name, Files.readAllBytes(file));
                }
            }
        }
        return contents;
    }

    private JavacCall.Result compile(Sources sources) throws IOException, NeedsMavenException {
        Path root = sources.project().resolve(JAVA);
        List<Path> files = sources.files().keySet().stream()
                .filter(file -> file.startsWith(root) && file.toString().endsWith(".java")).sorted().toList();
        NeedsMavenException.unless(!files.contains(root.resolve("module-info.java")), "there is a module-info.java");
        NeedsMavenException.unless(files.stream().mapToLong(file -> sources.files().get(file).bytes()).sum() <= MAX_INPUT_BYTES,
                "the sources are large");
        return javac.compile(files);
    }
}
