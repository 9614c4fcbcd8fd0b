package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What the distribution holds. */
class DistributionIT {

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
