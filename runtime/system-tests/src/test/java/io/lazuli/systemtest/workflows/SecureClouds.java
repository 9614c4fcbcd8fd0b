package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.CommandLine;
import io.lazuli.testing.TestCloud;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Clouds of one node in production mode that require TLS. Their own account is {@code home}. */
public final class SecureClouds {

    private SecureClouds() {}

    /** @param ca an empty directory, which gets the certificates */
    public static TestCloud start(Path ca, String moreSettings) {
        for (String command : List.of("init", "add node-1 --host 127.0.0.1")) {
            assertEquals(0, CommandLine.run(Map.of("HOME", ca.toString()), Stream.concat(
                    Stream.of(("certs " + command + " --dir").split(" ")), Stream.of(ca.toString())).toArray(String[]::new))
                    .status());
        }
        return TestCloud.start(1, "lazuli.mode = production", "lazuli.admin.token = " + "t".repeat(40),
                "lazuli.accounts = [{ name = home, key1 = \"" + "k".repeat(64) + "\" }]",
                "lazuli.tls { directory = \"" + ca.resolve("nodes/node-1") + "\", nodes = required, clients = required }",
                moreSettings);
    }
}
