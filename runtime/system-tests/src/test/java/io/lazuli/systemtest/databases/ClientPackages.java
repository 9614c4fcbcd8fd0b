package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Writes the packages that use databases. */
final class ClientPackages {

    private static final Path LIBRARIES = Path.of("target/war-libraries");
    private static final String MANIFEST = """
            Manifest-Version: 1.0
            Main-Class: org.springframework.boot.loader.launch.JarLauncher
            Start-Class: orders.Orders
            """;

    private ClientPackages() {}

    /** An executable jar with Tomcat, HikariCP and Flyway, laid out as Spring Boot's plug-in does it. */
    static Path springBoot(Path directory) throws IOException {
        List<Path> jars = libraries("boot/(?!spring-boot-loader).*|jakarta/(spring|micrometer).*");
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "25", "-nowarn", "-proc:none",
                "-d", directory.toString(), "-cp", jars.stream().map(Path::toString).collect(Collectors.joining(":")),
                "src/test/resources/boot/Orders.java"));
        Path file = Files.copy(libraries("boot/spring-boot-loader.*").getFirst(), directory.resolve("orders.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(file, Map.of("compressionMethod", "STORED"))) {
            Files.writeString(entry(jar, "META-INF/MANIFEST.MF"), MANIFEST);
            Files.copy(directory.resolve("orders/Orders.class"), entry(jar, "BOOT-INF/classes/orders/Orders.class"));
            Files.writeString(entry(jar, "BOOT-INF/classes/db/migration/V1__orders.sql"),
                    "create table orders (id serial primary key, login text default session_user);");
            for (Path library : jars) {
                Files.copy(library, entry(jar, "BOOT-INF/lib/" + library.getFileName()));
            }
        }
        return file;
    }

    /** A package of one class and the JDBC driver. */
    static Path ofRole(Path file, Class<?> role, String serviceConf) throws IOException {
        String name = role.getName().replace('.', '/') + ".class";
        try (FileSystem jar = FileSystems.newFileSystem(file, Map.of("create", "true"));
                InputStream code = role.getClassLoader().getResourceAsStream(name)) {
            Files.writeString(entry(jar, "META-INF/lazuli/service.conf"), serviceConf);
            Files.copy(code, entry(jar, name));
            Files.copy(libraries("boot/postgresql.*").getFirst(), entry(jar, "lib/postgresql.jar"));
        }
        return file;
    }

    private static Path entry(FileSystem jar, String name) throws IOException {
        Files.createDirectories(jar.getPath(name).getParent());
        return jar.getPath(name);
    }

    private static List<Path> libraries(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(LIBRARIES)) {
            return all.filter(file -> LIBRARIES.relativize(file).toString().matches(pattern)).sorted().toList();
        }
    }
}
