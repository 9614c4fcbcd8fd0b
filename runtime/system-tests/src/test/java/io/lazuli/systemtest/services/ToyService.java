package io.lazuli.systemtest.services;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Permission;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.ports.Port;
import io.lazuli.service.Descriptor;
import io.lazuli.service.OptionalPorts;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The node's half of a service by which each storage account may have a motto. {@link ToyCli} is the other half. */
final class ToyService implements Service {

    static final ItemKind ITEM = ItemKind.of("ACCOUNT_MOTTO");
    static final String RESOURCE = "motto";
    /** A shipped service has this row in the port table. In a test node, the number falls on a port that only TLS would use. */
    static final Port PORT = Port.http("motto", 10_009, Port.Numbering.FOLLOWING);
    static final Endpoint<Change, Empty> SET =
            Endpoint.put("/mottos/{account}", Permission.OPERATE, Change.class, Empty.class, "Sets the motto of an account");
    private static final RowKind ROWS = RowKind.backedUp(PartitionKind.MAP, "motto of ", Lifetime.ACCOUNT, ITEM);
    private static final byte[] KEY = {'m'};
    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(50, 500), fenced -> fenced);

    /** The request of the only route. */
    public record Change(@InPath String account, @InQuery String text) {}

    /** As the periodic task has counted them last. */
    private volatile int mottos;
    private volatile ServiceContext node;

    @Override
    public Descriptor describe() {
        return Descriptor.named("mottos").listeningOn(PORT).storing(ROWS).backingUp(ITEM).metering(RESOURCE, Meter.TRANSACTIONS);
    }

    @Override
    public void start(ServiceContext context) {
        node = context;
        UsageSink usage = node.require(UsageSink.class);
        node.routes(routes -> routes.serve(SET, change -> set(change.account(), change.text())
                .thenRun(() -> usage.add(new UsageKey(Owner.account(change.account()), Meter.TRANSACTIONS, RESOURCE, "write"), 1))
                .thenApply(Empty::after)));
        node.repeat(new Periodic.OnLeader("count-mottos", Duration.ofMillis(100), FormatLevel.FIRST, this::count));
        node.metrics("mottos", samples -> samples.gauge("lazuli.mottos", "Accounts with a motto", mottos));
        node.backup(ITEM, new Transfer());
        node.onAccountPurge(account -> commit(account, new RowOp.Delete(KEY)));
        listen();
    }

    /** The port answers with the number of mottos. */
    private void listen() {
        OptionalPorts ports = new OptionalPorts(node, PORT, "mottos");
        HttpServer server = node.require(Vertx.class).createHttpServer().requestHandler(
                request -> request.response().end(request.path().equals("/owner") ? ports.owner() : "mottos: " + mottos));
        ports.open("/owner", (address, shared) -> server.listen(address.port(), address.host()).toCompletionStage(),
                () -> server.close().toCompletionStage());
    }

    /** For tests, which look at the node as a service does. */
    ServiceContext node() {
        return node;
    }

    /** Blocks. */
    static Optional<String> read(RowStore rows, String account) {
        return Blocking.await(rows.get(ROWS.partition(0, account), KEY, ReadPoint.latest()))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private CompletionStage<Void> set(String account, String text) {
        return commit(account, new RowOp.Put(KEY, text.getBytes(StandardCharsets.UTF_8)));
    }

    private CompletionStage<Void> commit(String account, RowOp change) {
        return COMMITS.update(node.rows(), ROWS.partition(0, account),
                claim -> CompletableFuture.completedStage(CommitLoop.Mutation.of(List.of(change))));
    }

    private void count() {
        mottos = (int) Blocking.await(node.rows().partitions(0, PartitionKind.MAP, "", StoreLimits.MAX_PAGE_PARTITIONS))
                .stream().filter(ROWS::covers).count();
    }

    /** A motto is small, so its item holds it and has no entries. */
    private final class Transfer implements ItemTransfer {

        @Override
        public Page<Item> items(FrozenRows rows, String account, String cursor) {
            return Page.last(ToyService.read(rows.store(), account).stream().map(text -> new Item(
                    ITEM, account, "motto", TransferJson.object().put("text", text), TransferJson.object(), "")).toList());
        }

        @Override
        public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
            return Page.last(List.of());
        }

        @Override
        public boolean exists(Item item) {
            return ToyService.read(node.rows(), item.account()).isPresent();
        }

        @Override
        public String begin(Item item, RestoreOptions options) {
            return item.account();
        }

        @Override
        public void write(String handle, List<Entry> entries) {}

        @Override
        public void finish(String handle, Item item, RestoreOptions options) {
            Blocking.await(set(item.account(), item.properties().path("text").asText()));
        }

        @Override
        public void abort(String handle) {}
    }
}
