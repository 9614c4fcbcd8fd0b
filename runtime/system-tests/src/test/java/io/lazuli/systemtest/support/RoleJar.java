package io.lazuli.systemtest.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;

/** Writes a package with one class of the tests. */
public final class RoleJar {

    private RoleJar() {}

    public static Path write(Path jar, String serviceConf, Class<?> role) throws IOException {
        String name = role.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream code = role.getClassLoader().getResourceAsStream(name)) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(serviceConf.getBytes(UTF_8));
            out.putNextEntry(new ZipEntry(name));
            code.transferTo(out);
        }
        return jar;
    }
}
