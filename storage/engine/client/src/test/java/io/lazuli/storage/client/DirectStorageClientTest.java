package io.lazuli.storage.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A client that works on the calling threads keeps the same promises. */
@Isolated
class DirectStorageClientTest extends StorageClientTest {

    @Override
    StorageClient client(String... endpoints) {
        return super.client(endpoints).onCallingThreads();
    }

    @Test
    void theProxyOfTheJvmIsUsed() throws Exception {
        ProxySelector before = ProxySelector.getDefault();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(loopback, URI.create(url("200")).getPort())));
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(loopback, 0));
            try (StorageClient client = client("http://127.0.0.1:" + closed.getLocalPort() + "/200")) {
                assertTrue(client.send(StorageRequest.of("GET", "/a"), Duration.ofMinutes(1), Retries.NONE).isOk());
            }
        } finally {
            ProxySelector.setDefault(before);
        }
    }
}
