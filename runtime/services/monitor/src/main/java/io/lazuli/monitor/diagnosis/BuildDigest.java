package io.lazuli.monitor.diagnosis;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Tells builds of Lazuli apart by the checksums that their jars list. Dates and the order of files do not count. */
final class BuildDigest {

    private BuildDigest() {}

    /** Empty if the process was not started from a distribution. */
    static String ofThisProcess() {
        String home = System.getProperty("lazuli.home");
        if (home == null) {
            return "";
        }
        int digest = 0;
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(home, "lib"), "lazuli-*.jar")) {
            for (Path jar : jars) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    digest += (int) zip.stream().filter(entry -> !entry.getName().startsWith("META-INF/"))
                            .mapToLong(ZipEntry::getCrc).sum();
                }
            }
            return HexFormat.of().toHexDigits(digest);
        } catch (IOException unknown) {
            return "";
        }
    }
}
