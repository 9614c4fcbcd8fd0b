package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Puts of 1 MiB. Each client overwrites a blob of its own, so that it makes its request only once. */
final class BlobPuts implements ClosedLoop.Requests {

    /** Of each server. It is short, because the overwritten bytes stay on the disk. */
    static final Duration WARM_UP = Duration.ofSeconds(9);
    static final String CONTENT = "b".repeat(1 << 20);

    private final UUID name = UUID.randomUUID();
    private byte[] request;

    /** Returns the endpoint of an Azurite that has the container. */
    static URI startAzurite(Path program, Servers servers, String directory) throws IOException, InterruptedException {
        int port = Servers.freePort();
        servers.start("azurite", port, List.of(program.toAbsolutePath().toString(), "--disableTelemetry", "--silent",
                "--blobHost", GatewayProcess.LOOPBACK, "--blobPort", "" + port, "--location", directory));
        URI endpoint = URI.create("http://" + GatewayProcess.LOOPBACK + ":" + port + "/devstoreaccount1");
        Workload.BLOB_WRITE.prepare(endpoint);
        return endpoint;
    }

    /** The path and query of this client's blob. */
    String target(String accountPath) {
        return accountPath + "/bench/" + name + Workload.SAS;
    }

    @Override
    public byte[] next(HttpConnection connection, String path) {
        if (request == null) {
            request = connection.request("PUT", target(path), "x-ms-blob-type: BlockBlob\r\n", CONTENT);
        }
        return request;
    }

    @Override
    public ClosedLoop.Requests ofOneClient() {
        return new BlobPuts();
    }
}
