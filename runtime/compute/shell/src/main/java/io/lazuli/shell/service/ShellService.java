package io.lazuli.shell.service;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.service.LocalAgent;
import io.lazuli.host.session.Sessions;
import io.lazuli.kernel.Asking;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.shell.posix.PosixCalls;
import io.lazuli.shell.session.ShellSupervisor;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/** Carries {@code run -i} and {@code exec} from edge nodes to compute nodes. It stores nothing. */
public final class ShellService implements Service {

    /** For actors of the same node. */
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

    @Override
    public Descriptor describe() {
        return Descriptor.named("shells");
    }

    @Override
    public void start(ServiceContext node) {
        PosixCalls calls = new PosixCalls();
        AtomicInteger open = new AtomicInteger();
        Supplier<CompletionStage<Sessions>> sessions = () -> Asking.ask(
                node.require(LocalAgent.class).actor(), replyTo -> new Sessions.Get(calls, replyTo), ASK_TIMEOUT, node.system());
        ActorRef<ShellSupervisor.Command> shells = node.spawn(ShellSupervisor.create(sessions, open::set), ShellSupervisor.NAME);
        node.metrics("shells", samples ->
                samples.gauge("lazuli.shell.sessions", "Commands of run -i and exec on this node", open.get()));
        node.routes(routes -> new ShellRoutes(node.require(FabricService.class), node.formatLevel(), (target, terminal) ->
                Asking.ask(shells, replyTo -> new ShellSupervisor.Connect(target, terminal, replyTo), ASK_TIMEOUT, node.system()))
                .addTo(routes));
    }
}
