package io.lazuli.bench;

import com.typesafe.config.ConfigFactory;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRef;
import io.lazuli.role.RoleContext;
import io.lazuli.samples.cart.Cart;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * The sample {@code cart} on plain Pekko Cluster Sharding with the JDBC journal, behind Vert.x. All is in one JVM, and what is
 * not set here is Pekko's default. It ends with its standard input.
 */
final class PekkoPeerNode {

    private static final EntityTypeKey<Cart.Command> CARTS = EntityTypeKey.create(Cart.Command.class, "cart");
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String SETTINGS = """
            pekko {
              actor.provider = cluster
              actor.serialization-bindings {
                "io.lazuli.samples.cart.Cart$Command" = jackson-json
                "io.lazuli.samples.cart.Cart$Content" = jackson-json
                "io.lazuli.samples.cart.CartEvent" = jackson-json
                "io.lazuli.samples.cart.CartState" = jackson-json
              }
              remote.artery.canonical { hostname = "127.0.0.1", port = %s }
              cluster.seed-nodes = ["pekko://peer@127.0.0.1:%s"]
              persistence.journal.plugin = jdbc-journal
              persistence.snapshot-store.plugin = jdbc-snapshot-store
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
            }
            jdbc-journal.use-shared-db = slick
            jdbc-snapshot-store.use-shared-db = slick
            pekko-persistence-jdbc.shared-databases.slick {
              profile = "slick.jdbc.PostgresProfile$"
              db.url = "jdbc:postgresql://127.0.0.1:%s/postgres?reWriteBatchedInserts=true"
              db.user = postgres
            }
            pekko.cluster.min-nr-of-members = %s
            """;

    private PekkoPeerNode() {}

    /** @param args the ports of HTTP, of this node, of the first node and of PostgreSQL, and the number of nodes */
    public static void main(String[] args) throws IOException {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "peer", ConfigFactory.load(
                ConfigFactory.parseString(String.format(SETTINGS, args[1], args[2], args[3], args[4]))));
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(CARTS, entity -> new Cart().behavior(new Context(entity.getEntityId()))));
        CompletableFuture<Void> up = new CompletableFuture<>();
        Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(null));
        up.join();
        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(() -> context -> vertx.createHttpServer().requestHandler(request -> serve(request, sharding))
                        .listen(Integer.parseInt(args[0]), GatewayProcess.LOOPBACK),
                new DeploymentOptions().setInstances(Runtime.getRuntime().availableProcessors())).await();
        System.in.readAllBytes();
        System.exit(0);
    }

    private static void serve(HttpServerRequest request, ClusterSharding sharding) {
        String key = request.path().substring(request.path().lastIndexOf('/') + 1);
        request.body()
                .compose(body -> Future.fromCompletionStage(ask(sharding, key, body.toJsonObject()), Vertx.currentContext()))
                .onSuccess(content -> request.response().end(Json.encodeToBuffer(content)))
                .onFailure(failure -> request.response().setStatusCode(HttpURLConnection.HTTP_INTERNAL_ERROR).end("" + failure));
    }

    private static CompletionStage<Cart.Content> ask(ClusterSharding sharding, String key, JsonObject command) {
        var cart = sharding.entityRefFor(CARTS, key);
        String item = command.getString("item");
        return switch (command.getString("type")) {
            case "Add" -> cart.askWithStatus(to -> new Cart.Add(null, item, command.getInteger("count"), to), TIMEOUT);
            case "Remove" -> cart.askWithStatus(to -> new Cart.Remove(null, item, command.getInteger("count"), to), TIMEOUT);
            default -> cart.ask(Cart.Get::new, TIMEOUT);
        };
    }

    /** As much of a context as the commands of the benchmark need. */
    private record Context(String key) implements EntityContext<Cart.Command> {

        @Override
        public PersistenceId persistenceId() {
            return PersistenceId.of(CARTS.name(), key);
        }

        /** The cart asks it for one setting, its seconds to pay. */
        @Override
        public RoleContext instance() {
            return (RoleContext) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {RoleContext.class}, (proxy, method, arguments) -> "30");
        }

        @Override
        public EntityRef<Cart.Command> self() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void remind(String name, Cart.Command command, Duration delay) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void cancelReminder(String name) {
            throw new UnsupportedOperationException();
        }
    }
}
