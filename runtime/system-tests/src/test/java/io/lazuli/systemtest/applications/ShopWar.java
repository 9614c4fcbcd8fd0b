package io.lazuli.systemtest.applications;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;

/**
 * A Spring MVC application, compiled from the resources in {@code war/}. {@code GET /} answers its version, and
 * {@code GET /count} the number of such requests in the session, a space and the id of the instance.
 */
public final class ShopWar {

    static final Path MODULE = Path.of(System.getProperty("basedir", "")).toAbsolutePath();
    static final Path DISTRIBUTION = MODULE.resolve("../../runtime/node/target/lazuli").normalize();
    static final Path LIBRARIES = MODULE.resolve("target/war-libraries");

    private static final Path SOURCES = MODULE.resolve("src/test/resources/war");

    private final Map<String, byte[]> files = new TreeMap<>();

    private ShopWar() {}

    /** For the benchmarks, which run it without libraries. @param arguments the file to write, and the version */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        compile("javax", file.getParent()).write(file, arguments[1]);
    }

    /** @param api {@code javax} for Spring 5.3 and a JSTL of its own, {@code jakarta} for Spring 6 and Jersey */
    public static ShopWar compile(String api, Path scratch) throws IOException {
        List<Path> sources = new ArrayList<>(filesIn(SOURCES.resolve("java")));
        if (api.equals("jakarta")) {
            sources.addAll(filesIn(SOURCES.resolve(api)));
        }
        return compile(api, scratch, sources, filesIn(LIBRARIES.resolve(api)));
    }

    /** Only its plain servlets, which start much faster. */
    public static ShopWar compileServlets(String api, Path scratch) throws IOException {
        return compile(api, scratch, List.of(SOURCES.resolve("java/Where.java"), SOURCES.resolve("java/Who.java")), List.of());
    }

    private static ShopWar compile(String api, Path scratch, List<Path> sources, List<Path> libraries) throws IOException {
        Path work = Files.createTempDirectory(scratch, api);
        List<String> arguments = new ArrayList<>(List.of("--release", "11", "-nowarn", "-Xlint:none", "-proc:none"));
        arguments.addAll(List.of("-d", work.resolve("classes").toString(), "-cp", classPath(Stream.concat(
                libraries.stream(), filesIn(DISTRIBUTION.resolve("servlet").resolve(api)).stream()))));
        for (Path source : sources) {
            arguments.add(Files.writeString(work.resolve(source.getFileName()),
                    Files.readString(source).replace("import javax.", "import " + api + ".")).toString());
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new AssertionError("the WAR does not compile");
        }
        ShopWar war = new ShopWar();
        war.add("WEB-INF/classes/shop/", filesIn(work.resolve("classes/shop")));
        war.add("WEB-INF/lib/", libraries);
        war.add("WEB-INF/", List.of(SOURCES.resolve("web.xml"), SOURCES.resolve("page.jsp")));
        war.files.put("WEB-INF/lib/fragment.jar",
                zip(Map.of("META-INF/web-fragment.xml", Files.readAllBytes(SOURCES.resolve("web-fragment.xml")))));
        return war;
    }

    /** Returns the file. */
    public Path write(Path file, String version) throws IOException {
        files.put("WEB-INF/classes/version.txt", version.getBytes(StandardCharsets.UTF_8));
        Files.createDirectories(file.getParent());
        return Files.write(file, zip(files));
    }

    private void add(String folder, List<Path> more) throws IOException {
        for (Path file : more) {
            files.put(folder + file.getFileName(), Files.readAllBytes(file));
        }
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(0);
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    static String classPath(Stream<Path> jars) {
        return jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
