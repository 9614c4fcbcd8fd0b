package io.lazuli.storage.conformance.war;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What the distribution holds. */
class DistributionIT {

    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)");

    @Test
    void jettyIsOnlyInTheFoldersOfTheServletContainers() throws IOException {
        Set<String> folders = new HashSet<>();
        for (Path jar : filesEndingWith(".jar")) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                if (zip.stream().anyMatch(entry -> entry.getName().startsWith("org/eclipse/jetty/"))) {
                    folders.add(ShopWar.DISTRIBUTION.relativize(jar.getParent()).toString());
                }
            }
        }
        assertEquals(Set.of("servlet/javax", "servlet/jakarta"), folders);
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.eclipse.jetty.server.Server"));
    }

    /** A file that is missing belongs into the list in the node's {@code pom.xml}. */
    @Test
    void everyLinkOfTheManualLeadsToAFile() throws IOException {
        List<Path> pages = filesEndingWith(".md");
        assertTrue(pages.contains(ShopWar.DISTRIBUTION.resolve("README.md")));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            LINK.matcher(Files.readString(page)).results().map(link -> link.group(1))
                    .filter(target -> !Files.exists(page.resolveSibling(target)))
                    .forEach(target -> broken.add(ShopWar.DISTRIBUTION.relativize(page) + ": " + target));
        }
        assertEquals(List.of(), broken);
    }

    private static List<Path> filesEndingWith(String end) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path top : ShopWar.filesIn(ShopWar.DISTRIBUTION)) {
            // Clouds of other tests write there meanwhile.
            if (!top.endsWith("archives")) {
                try (Stream<Path> all = Files.walk(top)) {
                    all.filter(file -> file.toString().endsWith(end)).forEach(found::add);
                }
            }
        }
        return found;
    }
}
