package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.process.Clouds;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a node of the launcher has archives. */
@Tag(Area.WEB)
class ServletArchiveIT {

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void bothContainersStartFromTheirArchivesInASandboxAndCompilePages(@TempDir Path scratch) throws IOException {
        try (LazuliCloud cloud = LazuliCloud.start(1)) {
            cloud.command("project", "create", "team", "--no-network");
            URI gateway = URI.create(cloud.gatewayEndpoint(Clouds.OLDEST));
            Proxy proxy = new Proxy(Proxy.Type.HTTP, new InetSocketAddress("127.0.0.1", gateway.getPort()));
            for (String api : List.of("javax", "jakarta")) {
                Path war = ShopWar.compile(api, scratch).write(scratch.resolve(api + ".war"), "one");
                cloud.command("deploy", war.toString(), "--project", "team");
                URI url = URI.create("http://" + api + ".localhost/page");
                try (InputStream page = url.toURL().openConnection(proxy).getInputStream()) {
                    assertEquals("[a&lt;b][c]/x!", new String(page.readAllBytes(), StandardCharsets.UTF_8).strip());
                }
                long pid = cloud.command("ps", api, "--json").json().findPath("pid").asLong();
                assertTrue(Files.readString(Path.of("/proc/" + pid + "/maps")).contains("servlet-" + api + ".aot"), api);
            }
        }
    }
}
