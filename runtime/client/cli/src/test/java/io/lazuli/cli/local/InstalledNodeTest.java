package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledNodeTest {

    @TempDir
    private Path data;

    @Test
    void aCloudOfUpGoesBeforeIt() throws IOException {
        install("");
        Files.createFile(Files.createDirectory(data.resolve("node-1")).resolve("node.conf"));
        assertEquals(Optional.empty(), InstalledNode.find(data, true, Map.of()));
    }

    @Test
    void theTokenOfThePackageGoesInClearOnlyToItsOwnNode() throws IOException {
        InstalledNode node = install("lazuli { admin.token = ${LAZULI_ADMIN_TOKEN}, join = [\"127.0.0.2:25520\"] }");
        assertThrows(CliException.class, node::token);
        Files.writeString(node.directory().resolve("environment"), "LAZULI_ADMIN_TOKEN=c2VjcmV0==\n");
        assertEquals(Optional.of("c2VjcmV0=="), node.token());
        assertEquals(List.of("http://127.0.0.1:10080"), node.endpoints());
    }

    @Test
    void aNodeWithoutManagementApiLeadsToTheOthers() throws IOException {
        InstalledNode node = install("lazuli { node { roles = [storage], data-dir = ${lazuli.conf-dir} }, tls.directory = . }");
        Files.writeString(node.directory().resolve("members"), "127.0.0.1:25520\n127.0.0.2:25620\n");
        Files.writeString(node.directory().resolve("settings.json"), """
                {"revision": 0, "settings": {"lazuli.tls.clients": "required", "lazuli.tls.ca": "/other.pem"}}""");
        assertEquals(List.of("https://127.0.0.2:10180"), node.endpoints());
        assertEquals(Optional.of(node.directory().resolve("ca.pem")), node.ca());
    }

    private InstalledNode install(String conf) throws IOException {
        Files.writeString(Files.createDirectory(data.resolve("node")).resolve("node.conf"), conf);
        return InstalledNode.find(data, true, Map.of()).orElseThrow();
    }
}
