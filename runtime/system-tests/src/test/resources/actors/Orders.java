package shop;

import io.lazuli.role.ActorRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleDatabase;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.pattern.StatusReply;

/** Asks a service for the price of each order, notes the order in a database, and answers when its ledger has stored it. */
public final class Orders implements ActorRole<Orders.Command> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String LOADERS = "shop.loader.";

    public sealed interface Command {}

    public record Place(int order, String customer, ActorRef<StatusReply<Done>> replyTo) implements Command {}

    /** Counts what the process holds, after a call of the service. */
    public record Inspect(ActorRef<Census> replyTo) implements Command {}

    public record Census(long threads, long loaders) {}

    private record Placed(Place place, Throwable failure) implements Command {}

    @Override
    public Behavior<Command> behavior(RoleContext role) {
        System.getProperties().put(LOADERS + UUID.randomUUID(), new WeakReference<>(getClass().getClassLoader()));
        return Behaviors.setup(context -> new Desk(context, role));
    }

    private static final class Desk extends AbstractBehavior<Command> {
        private final RoleContext role;
        private final ActorSystem<Void> system;
        private final Executor jdbc;

        Desk(ActorContext<Command> context, RoleContext role) {
            super(context);
            this.role = role;
            this.system = context.getSystem();
            this.jdbc = system.dispatchers().lookup(DispatcherSelector.fromConfig("jdbc-dispatcher"));
        }

        @Override
        public Receive<Command> createReceive() {
            return newReceiveBuilder().onMessage(Place.class, this::onPlace).onMessage(Placed.class, this::onPlaced)
                    .onMessage(Inspect.class, this::onInspect).build();
        }

        private Behavior<Command> onPlace(Place place) {
            getContext().pipeToSelf(price(place.order()).thenApplyAsync(cents -> insert(place.order(), cents), jdbc)
                    .thenCompose(cents -> role.entity(Ledger.class, place.customer())
                            .<Long>ask(replyTo -> new Ledger.Add(place.order(), cents, replyTo), TIMEOUT)),
                    (total, failure) -> new Placed(place, failure));
            return this;
        }

        private Behavior<Command> onPlaced(Placed placed) {
            placed.place().replyTo().tell(placed.failure() == null ? StatusReply.ack() : StatusReply.error(placed.failure()));
            return this;
        }

        private Behavior<Command> onInspect(Inspect inspect) {
            price(0).thenAcceptAsync(cents -> {
                insert(0, cents);
                System.gc();
                inspect.replyTo().tell(new Census(Thread.getAllStackTraces().size(), System.getProperties().entrySet().stream()
                        .filter(entry -> entry.getValue() instanceof WeakReference<?> loader && loader.get() != null).count()));
            }, jdbc);
            return this;
        }

        private CompletableFuture<Long> price(int order) {
            return Http.get(system).singleRequest(HttpRequest.GET(role.setting("prices") + order))
                    .thenCompose(response -> response.entity().toStrict(TIMEOUT.toMillis(), system))
                    .thenApply(body -> Long.parseLong(body.getData().utf8String())).toCompletableFuture();
        }

        private long insert(int order, long cents) {
            RoleDatabase shop = role.database("shop");
            try (Connection connection = DriverManager.getConnection(shop.jdbcUrl(), shop.user(), shop.password());
                    PreparedStatement insert =
                            connection.prepareStatement("insert into orders values (?, ?, ?) on conflict do nothing")) {
                insert.setInt(1, order);
                insert.setLong(2, cents);
                insert.setString(3, Thread.currentThread().getName());
                insert.execute();
                return cents;
            } catch (SQLException e) {
                throw new CompletionException(e);
            }
        }
    }
}
