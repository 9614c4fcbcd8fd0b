package io.lazuli.host.packages;

import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import java.io.IOException;
import java.util.jar.JarFile;

/** Finds out whether {@code java -jar} can run a package. */
final class ExecutableJar {

    private ExecutableJar() {}

    static void check(PackageArchive archive) throws IOException, InvalidPackageException {
        String mainClass = archive.mainClass().orElseThrow(() -> new InvalidPackageException(Code.UNKNOWN_CLASS,
                "the package is to run with java -jar, but its " + JarFile.MANIFEST_NAME + " names no Main-Class"));
        String file = mainClass.replace('.', '/') + ".class";
        if (archive.find(name -> name.equals(file) || (name.startsWith("META-INF/versions/") && name.endsWith(file))).isEmpty()) {
            throw new InvalidPackageException(Code.UNKNOWN_CLASS, "the jar does not contain its Main-Class " + mainClass
                    + "; build one jar with all dependencies (with Quarkus: an uber-jar)");
        }
    }
}
