package io.lazuli.host.code;

import com.typesafe.config.Config;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.spec.agent.Exits;
import io.lazuli.support.actors.OwnSystemConfig;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ActorSystemImpl;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.Persistence;

/**
 * One run of an actor or entity role with {@code actor-system = own}. It starts the system when the role's code spawns its
 * actor. The end of either ends the other, and the run ends after both.
 */
final class OwnSystemCode extends ForwardingCodeEvents implements InstanceCode {

    private record End(String error, int exitCode) {}

    private final CodeSpec spec;
    private final InstanceContext context;
    private final InstanceLog log;
    private final CompletableFuture<InstanceCode> code = new CompletableFuture<>();
    private final CompletableFuture<End> codeEnded = new CompletableFuture<>();
    /** Stays open if the run ends before it has a system. */
    private final CompletableFuture<ActorSystem> system = new CompletableFuture<>();
    private final CompletableFuture<Void> terminated = new CompletableFuture<>();
    /** Why the system has begun to end before the code. Null if it has not. */
    private final AtomicReference<String> systemError = new AtomicReference<>();
    private final AtomicBoolean finished = new AtomicBoolean();

    private OwnSystemCode(CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events) {
        super(events);
        this.spec = spec;
        this.context = context;
        this.log = log;
    }

    /** @param starter starts the role's code with these events and this spawner, and calls that on a thread that may block */
    static InstanceCode start(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events,
            BiFunction<CodeEvents, Consumer<Behavior<RoleActorSupervisor.Command>>, InstanceCode> starter) {
        // The JDK's thread for timeouts keeps the context class loader of its first user forever, so that must not be the role.
        new CompletableFuture<>().orTimeout(1, TimeUnit.DAYS).complete(null);
        OwnSystemCode run = new OwnSystemCode(spec, context, log, events);
        run.code.complete(starter.apply(run, run::spawn));
        return run;
    }

    @Override
    public void stop() {
        code.thenAccept(InstanceCode::stop);
    }

    @Override
    public void end() {
        code.thenAccept(InstanceCode::end);
        giveUp();
    }

    @Override
    public void problem(String error) {
        super.problem(OwnSystemErrors.withAdvice(error));
    }

    @Override
    public void ended(String error, boolean givenUp, int exitCode) {
        End end = new End(error, exitCode);
        codeEnded.complete(end);
        system.thenAccept(ActorSystem::terminate);
        if (!system.isDone() || (givenUp && !terminated.isDone())) {
            finish(end, givenUp);
        } else {
            limitTermination();
            terminated.thenRun(() -> finish(end, false));
        }
    }

    private void spawn(Behavior<RoleActorSupervisor.Command> parent) {
        RoleClassLoader loader = context.node().loader();
        RoleOutput.threadsOf(loader, log);
        try {
            Config config = OwnSystemConfig.load(loader, spec.settings(), context.logger());
            ActorSystemImpl made = OwnSystemFactory.create(config, loader, this::failFatally);
            startSystem(made);
            Adapter.spawn(made, parent, OwnSystemConfig.PARENT_ACTOR);
        } catch (Exception | LinkageError e) {
            throw new IllegalStateException("the actor system cannot start with the package's application.conf and libraries: "
                    + OwnSystemErrors.withCauses(e), e);
        }
    }

    private void startSystem(ActorSystemImpl made) {
        try {
            made.start();
            // Pekko would read its settings later, where a mistake fails each entity.
            Persistence.get(made);
            CoordinatedShutdown.get(made).addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "stop-role", this::stopFirst);
            made.getWhenTerminated().whenComplete((done, failure) -> systemTerminated());
        } catch (Throwable e) {
            made.getWhenTerminated().whenComplete((done, failure) -> terminated.complete(null));
            // This skips the coordinated shutdown, whose settings may be what is broken.
            made.finalTerminate();
            throw e;
        } finally {
            system.complete(made);
        }
    }

    /** If the role or a library terminates the system, the role gets an orderly stop while its actors still live. */
    private CompletionStage<Done> stopFirst() {
        if (!codeEnded.isDone()) {
            noteTermination();
            limitTermination();
            if (!context.stopping()) {
                stop();
            }
        }
        return codeEnded.thenApply(end -> Done.done());
    }

    private void systemTerminated() {
        noteTermination();
        terminated.complete(null);
        if (!codeEnded.isDone()) {
            code.thenAccept(InstanceCode::end);
        }
    }

    private void noteTermination() {
        if (!context.stopping() && !codeEnded.isDone()) {
            // Nobody has planned this end, so the messages of a queue that are under way use an attempt.
            context.markStopUnplanned();
            systemError.compareAndSet(null, "the role or one of its libraries has terminated the actor system");
        }
    }

    /** A fork-join pool never runs a mailbox again that has thrown this, so the system could not terminate. */
    private void failFatally(Throwable error) {
        if (!finished.get()) {
            log.write("ERROR", "fatal error in " + Thread.currentThread().getName(), error);
            systemError.set("fatal error in an actor or a task: " + OwnSystemErrors.withCauses(error));
            end();
        } else {
            // A task that has outlived the run cannot load classes any more.
            System.err.println("A task of " + spec.key() + " has failed after its run: " + error);
        }
    }

    /** The node limits only the stops that it has asked for. */
    private void limitTermination() {
        terminated.copy().orTimeout(spec.stopTimeoutMillis(), TimeUnit.MILLISECONDS).exceptionallyAsync(late -> {
            end();
            return null;
        }, Thread::startVirtualThread);
    }

    private void giveUp() {
        if (!finished.get()) {
            log.write("ERROR", "the actor system has not terminated; an actor or a task of its shutdown may be blocked");
        }
        End end = codeEnded.getNow(new End("", Exits.NO_CODE));
        finish(end.error().isEmpty() ? new End(Errors.GIVEN_UP, end.exitCode()) : end, true);
    }

    private void finish(End end, boolean givenUp) {
        if (!finished.compareAndSet(false, true)) {
            return;
        }
        if (context.node() != null) {
            release(context.node().loader());
        }
        String error = systemError.get() == null ? end.error() : Errors.cut(systemError.get());
        log.close();
        super.ended(OwnSystemErrors.withAdvice(error), givenUp, end.exitCode());
    }

    private void release(RoleClassLoader loader) {
        RoleOutput.forget(loader);
        try {
            loader.close();
        } catch (IOException e) {
            log.write("WARNING", "cannot close the role's class loader", e);
        }
    }
}
