package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Makes the packages that benchmarks deploy. */
final class RolePackages {

    private static final String CONF = "META-INF/lazuli/service.conf";

    private RolePackages() {}

    /**
     * Writes a copy of a sample with more role classes.
     *
     * @param conf makes its {@code service.conf} of the sample's
     */
    static Path extended(Path sample, List<Class<?>> roles, UnaryOperator<String> conf, Path copy) throws IOException {
        Files.copy(sample, copy, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            Files.writeString(jar.getPath(CONF), conf.apply(Files.readString(jar.getPath(CONF))));
            for (Class<?> type : roles.stream().flatMap(role -> Stream.of(role.getNestMembers())).toList()) {
                Path entry = jar.getPath("/" + type.getName().replace('.', '/') + ".class");
                Files.createDirectories(entry.getParent());
                try (InputStream bytes = type.getResourceAsStream(entry.toString())) {
                    Files.copy(bytes, entry);
                }
            }
        }
        return copy;
    }
}
