package io.lazuli.cli.project;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Maven's call of the compiler, which can be repeated in this process. */
record JavacCall(List<Path> libraries, List<String> options) {

    /** Maven's log joins the arguments with blanks, which paths may have too. */
    private static final Pattern LINE = Pattern.compile("-d (?<project>.+)/target/classes"
            + " -classpath \\k<project>/target/classes:(?<libraries>.*)"
            // Newer versions of the compiler's plug-in leave the generated sources out of this path.
            + " -sourcepath \\k<project>/src/main/java:(\\k<project>/target/generated-sources/annotations:)?"
            + " -s \\k<project>/target/generated-sources/annotations (?<options>.*)");
    /** Maven adds the last one only for the javac of its own JVM. The encoding must be named, since JVMs' defaults may differ. */
    private static final Pattern KNOWN_OPTIONS = Pattern.compile("(?=.*-encoding )"
            + "((-g(:\\S+)?|-parameters|-nowarn|-deprecation|-Xlint\\S*|(--release|-source|-target|-encoding) \\S+) )*"
            + "-XDuseUnsharedTable=true");
    private static final List<String> COMPILER_EXTENSIONS =
            List.of("META-INF/services/javax.annotation.processing.Processor", "META-INF/services/com.sun.source.util.Plugin");

    /**
     * @param classes by their names in a jar
     * @param errors in the form of Maven's
     */
    record Result(Map<String, byte[]> classes, List<String> errors) {}

    /** @param line the arguments, as Maven has logged them */
    static JavacCall parse(String line) throws NeedsMavenException {
        Matcher parts = LINE.matcher(line);
        NeedsMavenException.unless(parts.matches(), "the compiler gets unusual paths");
        String options = parts.group("options");
        NeedsMavenException.unless(KNOWN_OPTIONS.matcher(options).matches(), "the compiler gets the options " + options);
        Stream<String> libraries = Stream.of(parts.group("libraries").split(":")).filter(path -> !path.isEmpty());
        return new JavacCall(libraries.map(Path::of).toList(), List.of(options.split(" ")));
    }

    void checkLibraries() throws IOException, NeedsMavenException {
        for (Path library : libraries) {
            String name = library.getFileName().toString();
            NeedsMavenException.unless(!name.contains("SNAPSHOT"), name + " is a snapshot");
            try (ZipFile jar = new ZipFile(library.toFile())) {
                NeedsMavenException.unless(COMPILER_EXTENSIONS.stream().map(jar::getEntry).allMatch(Objects::isNull),
                        name + " has an annotation processor or a plug-in for the compiler");
            }
        }
    }

    /** Writes no file. */
    Result compile(List<Path> sources) throws IOException, NeedsMavenException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        NeedsMavenException.unless(compiler != null, "Lazuli's Java has no compiler");
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, null, null)) {
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, libraries);
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            ClassCollector output = new ClassCollector(files);
            StringWriter crash = new StringWriter();
            boolean compiled = compiler
                    .getTask(crash, output, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources)).call();
            List<String> errors = diagnostics.getDiagnostics().stream().filter(found -> found.getKind() == Diagnostic.Kind.ERROR)
                    .map(JavacCall::describe).toList();
            // Bytes that do not fit the encoding are reported as an error, although the compiler goes on.
            NeedsMavenException.unless(compiled == errors.isEmpty(), "the compiler's result is unclear ("
                    + Stream.concat(errors.stream(), crash.toString().strip().lines()).findFirst().orElse("no message") + ")");
            return new Result(output.classes, errors);
        } catch (RuntimeException | OutOfMemoryError e) {
            throw new NeedsMavenException("the compiler has failed (" + e + ")");
        }
    }

    private static String describe(Diagnostic<? extends JavaFileObject> error) {
        String place = error.getSource() == null ? ""
                : error.getSource().getName() + ":[" + error.getLineNumber() + "," + error.getColumnNumber() + "] ";
        return "[ERROR] " + place + error.getMessage(null);
    }

    private static final class ClassCollector extends ForwardingJavaFileManager<JavaFileManager> {

        private final Map<String, byte[]> classes = new HashMap<>();

        ClassCollector(JavaFileManager inputs) {
            super(inputs);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                JavaFileManager.Location location, String className, JavaFileObject.Kind kind, FileObject source) {
            String name = className.replace('.', '/') + kind.extension;
            return new SimpleJavaFileObject(new File(name).toURI(), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            classes.put(name, toByteArray());
                        }
                    };
                }
            };
        }
    }
}
