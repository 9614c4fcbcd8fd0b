package io.lazuli.cluster.tls;

import io.lazuli.net.tls.NodeTls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.Option;

/**
 * Gives Pekko's transport the engines of {@link NodeTls}. Pekko limits neither the number nor the time of handshakes, and has no
 * way to end a connection. But each connection has an actor, which asks for its engine while it is constructed. That actor is
 * handed to {@link ArteryConnections}.
 */
public final class ArteryTls implements SSLEngineProvider {

    private final ExtendedActorSystem system;
    private final NodeTls tls;
    private final Map<SSLEngine, ActorRef> connections = new ConcurrentHashMap<>();
    private Consumer<ArteryConnections.Command> keeper;

    private ArteryTls(ExtendedActorSystem system, NodeTls tls) {
        this.system = system;
        this.tls = tls;
    }

    public static SSLEngineProviderSetup setup(NodeTls tls) {
        return SSLEngineProviderSetup.create(system -> new ArteryTls(system, tls));
    }

    @Override
    public SSLEngine createServerSSLEngine(String bindHost, int port) {
        return register(tls.serverEngine(), true);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return register(tls.clientEngine(host, port), false);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return verify(session, Optional.of(host));
    }

    @Override
    public Option<Throwable> verifyServerSession(String bindHost, SSLSession session) {
        return verify(session, Optional.empty());
    }

    private SSLEngine register(SSLEngine engine, boolean inbound) {
        // An actor has covered its own entry with null by the time its constructor runs.
        ActorRef connection = ActorCell.contextStack().get().apply(1).self();
        connections.put(engine, connection);
        keeper().accept(new ArteryConnections.Began(connection, inbound, () -> connections.remove(engine)));
        return engine;
    }

    @SuppressWarnings("ReferenceEquality") // Two connections that resume one session have equal ones.
    private Option<Throwable> verify(SSLSession session, Optional<String> host) {
        try {
            ActorRef connection = connections.entrySet().stream().filter(entry -> entry.getKey().getSession() == session)
                    .findAny().orElseThrow(() -> new SSLPeerUnverifiedException("the connection has ended")).getValue();
            NodeTls.Peer peer =
                    tls.verify(session, host, () -> ArteryConnections.abort(connection, "the certificate is revoked"));
            keeper().accept(new ArteryConnections.Verified(connection, peer));
            return Option.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Option.apply(e);
        }
    }

    /** Started with the first connection, because the provider is made before the actor system takes actors. */
    private synchronized Consumer<ArteryConnections.Command> keeper() {
        if (keeper == null) {
            keeper = Adapter.toTyped(system).systemActorOf(
                    ArteryConnections.create(tls.limits(), system.guardian()), "lazuli-tls-connections", Props.empty())::tell;
        }
        return keeper;
    }
}
