package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.packing.Packed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The folder {@code shop}, in which a test writes and reads a compose file. */
abstract class ComposeFolderFixture {

    static final Map<String, String> SHELL = Map.of("OF_SHELL", "shell", "USERNAME", "ada");
    static final ComposeOptions OPTIONS =
            new ComposeOptions(SHELL, List.of(), List.of(), true, List.of(), List.of(), Optional.empty());
    static final DeployTarget EARLIER_CLOUD = new DeployTarget() {
        @Override
        public boolean knowsComposeKeys() {
            return false;
        }
    };

    Path folder;

    @BeforeEach
    void makeFolder(@TempDir Path parent) throws IOException {
        folder = Files.createDirectory(parent.resolve("shop"));
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).normalize().getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    ComposeFile read(String text, ComposeOptions options, DeployTarget target) throws IOException, ComposeException {
        return ComposeFile.read(write("compose.yaml", text), options, target);
    }

    static Config roles(ComposeFile file) {
        return ConfigFactory.parseString(file.serviceConf()).getConfig("roles");
    }

    /** The texts of the files in its package, by their paths. */
    Map<String, String> packedFiles(ComposeFile file) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        try (Packed packed = file.files().pack("", folder.getParent()); ZipFile zip = new ZipFile(packed.file().toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.isDirectory() && !entry.getName().equals("service.conf")) {
                    texts.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return texts;
    }

    void assertLines(List<String> lines, String... beginnings) {
        assertEquals(beginnings.length, lines.size(), lines::toString);
        for (int i = 0; i < beginnings.length; i++) {
            assertTrue(lines.get(i).startsWith(folder.resolve("compose.yaml") + ":" + beginnings[i]), lines.get(i));
        }
    }

    void assertRefused(String text, String... beginnings) {
        assertLines(assertThrows(ComposeException.class, () -> read(text, OPTIONS, DeployTarget.UNKNOWN)).getMessage().lines()
                .toList(), beginnings);
    }
}
