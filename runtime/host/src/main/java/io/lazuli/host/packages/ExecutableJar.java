package io.lazuli.host.packages;

import io.lazuli.host.packages.InvalidPackageException.Code;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Finds out whether {@code java -jar} can run a package. */
final class ExecutableJar {

    private static final int MAX_MAIN_SECTION_BYTES = 1 << 20;

    private ExecutableJar() {}

    /** Empty also if the manifest is malformed: a package need not have a valid one. */
    static Optional<String> mainClass(PackageArchive archive) throws IOException {
        byte[] head = archive.head(JarFile.MANIFEST_NAME, MAX_MAIN_SECTION_BYTES).orElse(new byte[0]);
        // In a signed jar a section for each entry follows, and the head may end in the middle of one.
        String mainSection = new String(head, StandardCharsets.ISO_8859_1).split("(?<=\n)\r?\n", 2)[0];
        try {
            Manifest manifest = new Manifest(new ByteArrayInputStream(mainSection.getBytes(StandardCharsets.ISO_8859_1)));
            return Optional.ofNullable(manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS)).map(String::strip);
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    static void check(PackageArchive archive) throws IOException, InvalidPackageException {
        String mainClass = mainClass(archive).orElseThrow(() -> new InvalidPackageException(Code.UNKNOWN_CLASS,
                "the package is to run with java -jar, but its " + JarFile.MANIFEST_NAME + " names no Main-Class"));
        String file = mainClass.replace('.', '/') + ".class";
        if (archive.find(name -> name.equals(file) || (name.startsWith("META-INF/versions/") && name.endsWith(file))).isEmpty()) {
            throw new InvalidPackageException(Code.UNKNOWN_CLASS, "the jar does not contain its Main-Class " + mainClass
                    + "; build one jar with all dependencies (with Quarkus: an uber-jar)");
        }
    }
}
