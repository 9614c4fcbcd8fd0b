package io.lazuli.bench;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads of entities and of a table on three nodes that have had little load. Each round has a new cloud. */
final class EntityWait implements WaitTrial {

    private static final int NODES = 3;
    private static final int MAX_CLOUDS = 3;
    /** The two loads share the warm-up. */
    private static final Rounds TURNS = new Rounds(Duration.ofSeconds(40), 3, Duration.ofSeconds(3));
    private static final String TABLE_READS = "table reads on three nodes, after 40 s of load";
    private static final String ENTITY_READS = "entity reads over 1,000 keys there";

    private final WaitSide side;

    EntityWait(WaitSide side) {
        this.side = side;
    }

    @Override
    public int rounds(int asked) {
        return Math.min(asked, MAX_CLOUDS);
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(NODES);
        cloud.up();
        List<URI> tables = cloud.endpoints(Workload.Service.TABLE);
        Workload.TABLE_WRITE.prepare(tables.getFirst());
        Workload.TABLE_READ.prepare(tables.getFirst());
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(),
                sample -> sample + "roles.cart.instances = " + NODES + "\n", side.directory.resolve("cart.jar"));
        cloud.lazuli("deploy", jar.toString(), "--name", "shop");
        List<URI> carts = cloud.gateways("shop", "/cart");

        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put(TABLE_READS, time -> ClosedLoop.run(Workload.TABLE_READ, tables, side.options.connections(), time));
        loads.put(ENTITY_READS, time -> ClosedLoop.run(CartLoad.READS, carts, side.options.connections(), time));
        Map<String, ClosedLoop.Result> results = TURNS.medians(loads);
        checkReadSeesWrite(carts);
        cloud.remove();

        WaitFigure table = WaitFigure.rate(TABLE_READS, results.get(TABLE_READS));
        WaitFigure entity = WaitFigure.rate(ENTITY_READS, results.get(ENTITY_READS));
        return List.of(table, entity,
                new WaitFigure("entity reads against table reads", entity.value() / table.value(), WaitFigure.Unit.RATE_RATIO));
    }

    private static void checkReadSeesWrite(List<URI> carts) throws IOException {
        command(carts.getFirst(), "{\"type\":\"Add\",\"item\":\"book\",\"count\":1}");
        String cart = command(carts.getLast(), "{\"type\":\"Get\"}");
        if (!cart.contains("book")) {
            throw new IOException("a cart lacks the item that was added: " + cart);
        }
    }

    private static String command(URI carts, String json) throws IOException {
        try (HttpConnection connection = new HttpConnection(carts)) {
            int status = connection.exchange(connection.request("POST", carts.getPath() + "/key-0", Workload.JSON, json));
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException(json + " was answered " + status + ": " + connection.body());
            }
            return connection.body();
        }
    }
}
