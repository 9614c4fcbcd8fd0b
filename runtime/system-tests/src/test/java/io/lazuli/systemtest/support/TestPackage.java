package io.lazuli.systemtest.support;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/** Writes a role package from classes of the tests. */
public record TestPackage(String serviceConf, List<Class<?>> classes, List<Class<?>> ofLibraries) {

    /** The given classes and those inside of them. */
    public static TestPackage of(String serviceConf, Class<?>... roles) {
        return new TestPackage(
                serviceConf, Stream.of(roles).flatMap(role -> Stream.of(role.getNestMembers())).toList(), List.of());
    }

    /** Also the jars that hold these classes. */
    public TestPackage withLibraries(Class<?>... inJars) {
        return new TestPackage(serviceConf, classes, List.of(inJars));
    }

    public TestPackage without(Class<?> type) {
        return new TestPackage(serviceConf, classes.stream().filter(other -> other != type).toList(), ofLibraries);
    }

    /** @return the path, as an argument of a command */
    public String write(Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(serviceConf.getBytes(StandardCharsets.UTF_8));
            for (Class<?> type : classes) {
                String file = type.getName().replace('.', '/') + ".class";
                add(out, file, type.getClassLoader().getResource(file));
            }
            for (Class<?> type : ofLibraries) {
                add(out, "lib/" + type.getSimpleName() + ".jar", type.getProtectionDomain().getCodeSource().getLocation());
            }
        }
        return jar.toString();
    }

    private static void add(JarOutputStream out, String name, URL content) throws IOException {
        out.putNextEntry(new ZipEntry(name));
        try (InputStream in = content.openStream()) {
            in.transferTo(out);
        }
    }
}
