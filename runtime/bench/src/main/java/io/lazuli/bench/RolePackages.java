package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Makes the packages that benchmarks deploy. */
final class RolePackages {

    private static final String CONF = "META-INF/lazuli/service.conf";

    private RolePackages() {}

    /**
     * Writes a copy of a sample with one more role class.
     *
     * @param conf follows the sample's {@code service.conf}
     */
    static Path extended(Path sample, Class<?> role, String conf, Path copy) throws IOException {
        Files.copy(sample, copy, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            Files.writeString(jar.getPath(CONF), Files.readString(jar.getPath(CONF)) + conf);
            for (Class<?> type : role.getNestMembers()) {
                Path entry = jar.getPath("/" + type.getName().replace('.', '/') + ".class");
                Files.createDirectories(entry.getParent());
                try (InputStream bytes = role.getResourceAsStream(entry.toString())) {
                    Files.copy(bytes, entry);
                }
            }
        }
        return copy;
    }
}
