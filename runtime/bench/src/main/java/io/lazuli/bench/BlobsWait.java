package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Blob puts of 1 MiB on one node of {@code up}, and on Azurite. */
final class BlobsWait implements WaitTrial {

    private static final String ROW = "blob puts of 1 MiB on one node";
    /** Of {@link BlobPuts#CONTENT}. */
    private static final String CONTENT_MD5 = "lnZ9K0ZInzUgaYpt9TbcTA==";

    private final WaitSide side;
    private URI endpoint;
    private Rounds.Load own;
    private int peerStarts;

    BlobsWait(WaitSide side) {
        this.side = side;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(1);
        cloud.up();
        endpoint = cloud.endpoints(Workload.Service.BLOB).getFirst();
        Workload.BLOB_WRITE.prepare(endpoint);
        own = warmPuts("blobs", endpoint);
    }

    private Rounds.Load warmPuts(String name, URI server) throws IOException, InterruptedException {
        Rounds.Load load = time -> ClosedLoop.run(new BlobPuts(), List.of(server), side.options.connections(), time);
        side.options.rounds().withWarmUp(BlobPuts.WARM_UP).warm(Map.of(name, load));
        return load;
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        WaitFigure puts = WaitFigure.rate(ROW, own.run(side.options.rounds().time()));
        checkStored();
        if (side.options.azurite().isEmpty()) {
            return List.of(puts);
        }
        WaitFigure azurite = WaitFigure.rate("blob puts of 1 MiB on Azurite", runAzurite(side.options.azurite().get()));
        return List.of(puts, azurite,
                new WaitFigure(ROW + ", against Azurite", puts.value() / azurite.value(), WaitFigure.Unit.RATE_RATIO));
    }

    /** Each round has a new Azurite, because one that has rested is a third slower. */
    private ClosedLoop.Result runAzurite(Path program) throws IOException, InterruptedException {
        try (Servers servers = side.servers) {
            return warmPuts("Azurite", BlobPuts.startAzurite(program, servers, "azurite-" + peerStarts++))
                    .run(side.options.rounds().time());
        }
    }

    private void checkStored() throws IOException {
        BlobPuts blob = new BlobPuts();
        try (HttpConnection connection = new HttpConnection(endpoint)) {
            connection.exchange(blob.next(connection, connection.path()));
            int status = connection.exchange(connection.request("GET", blob.target(connection.path()), "", ""));
            if (connection.bodyBytes() != BlobPuts.CONTENT.length() || !connection.headers("Content-MD5").contains(CONTENT_MD5)) {
                throw new IOException("a blob came back with another length or digest, and the status " + status);
            }
        }
    }
}
