package io.lazuli.packing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Tells the archives that are packages as they are: jars and zips with roles, executable jars and WARs. */
public final class JavaArchive {

    public static final String SERVICE_CONF = "META-INF/lazuli/service.conf";
    /** Where Spring Boot's build plugins may move an application's resources. */
    public static final String BOOT_SERVICE_CONF = "BOOT-INF/classes/" + SERVICE_CONF;
    public static final String WAR_SERVICE_CONF = "WEB-INF/classes/" + SERVICE_CONF;

    private static final int MAX_MAIN_SECTION_BYTES = 1 << 20;

    private JavaArchive() {}

    /** What it is, for people; empty if it is at most the archive of a folder. */
    static Optional<String> kind(ZipFile zip) throws IOException {
        if (has(zip, SERVICE_CONF) || has(zip, BOOT_SERVICE_CONF)) {
            return Optional.of("a package with a service.conf");
        }
        if (mainClass(zip).isPresent()) {
            return Optional.of(isWar(zip) ? "a WAR that runs itself" : "an executable jar");
        }
        return isWar(zip) && !has(zip, RoleFinder.SERVICE_CONF) ? Optional.of("a WAR") : Optional.empty();
    }

    public static boolean isWar(ZipFile zip) {
        return zip.stream().anyMatch(entry -> entry.getName().startsWith("WEB-INF/"));
    }

    /** Empty also if the manifest is malformed: a package need not have a valid one. */
    public static Optional<String> mainClass(ZipFile zip) throws IOException {
        if (!has(zip, JarFile.MANIFEST_NAME)) {
            return Optional.empty();
        }
        String head;
        try (InputStream in = zip.getInputStream(zip.getEntry(JarFile.MANIFEST_NAME))) {
            head = new String(in.readNBytes(MAX_MAIN_SECTION_BYTES), StandardCharsets.ISO_8859_1);
        }
        // In a signed jar a section for each entry follows, and the head may end in the middle of one.
        String mainSection = head.split("(?<=\n)\r?\n", 2)[0];
        // The JDK logs a warning for each repeated name, and takes the last.
        Map<String, String> attributes = new LinkedHashMap<>();
        for (String attribute : mainSection.split("(?<=\n|\r(?!\n))(?! )")) {
            String name = attribute.split(":", 2)[0].toLowerCase(Locale.ROOT);
            attributes.remove(name);
            attributes.put(name, attribute);
        }
        try {
            Manifest manifest = new Manifest(
                    new ByteArrayInputStream(String.join("", attributes.values()).getBytes(StandardCharsets.ISO_8859_1)));
            return Optional.ofNullable(manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS)).map(String::strip);
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    private static boolean has(ZipFile zip, String name) {
        ZipEntry entry = zip.getEntry(name);
        return entry != null && !entry.isDirectory();
    }
}
