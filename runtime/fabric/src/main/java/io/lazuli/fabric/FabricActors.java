package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.FormatLevel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.RecipientRef;

/** How the services of a node ask the deployments' entities and the controller. Refusals become {@link FabricException}s. */
final class FabricActors {

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final FabricAsking asking;
    private final FormatLevel level;
    private final Duration askTimeout;
    private final ActorRef<Controller.Command> controller;
    private final Function<String, RecipientRef<Deployment.Command>> deployments;

    FabricActors(
            FabricAsking asking, FormatLevel level, Duration askTimeout, ActorRef<Controller.Command> controller,
            Function<String, RecipientRef<Deployment.Command>> deployments) {
        this.asking = asking;
        this.level = level;
        this.askTimeout = askTimeout;
        this.controller = controller;
        this.deployments = deployments;
    }

    /** Does the work unless no deployment can have the name. */
    static <T> CompletionStage<T> answering(String name, Supplier<CompletionStage<T>> work) {
        if (!NAME.matcher(name).matches()) {
            return CompletableFuture.failedStage(new FabricException(FabricErrorCode.INVALID_NAME,
                    "the name of a deployment must have 1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end"));
        }
        return FabricAsking.answering(work);
    }

    long deadlineNanos() {
        return asking.deadlineNanos();
    }

    /** Waits a little: a cloud that has just been started or upgraded is about to reach the level. */
    CompletionStage<Void> reached(int formatLevel, String feature) {
        return asking.again(asking.deadlineNanos(), () -> level.hasReached(formatLevel)
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(new FabricException(FabricErrorCode.UNAVAILABLE,
                        "not every node of the cloud is known to support " + feature + "; upgrade and start all nodes first")));
    }

    /** @param storePackage is called once the name is registered, which protects the package */
    CompletionStage<DeploymentState> create(
            String name, DeployablePackage checked, String requestId, Supplier<CompletionStage<?>> storePackage) {
        return reached(checked.formatLevel(), checked.feature())
                .thenCompose(level -> askController(deadlineNanos(), ControllerReply.Registered.class,
                        replyTo -> new Controller.Register(name, checked.digest(), replyTo, checked.webRoles(name))))
                .thenCompose(registered -> storePackage.get().whenComplete((stored, failure) -> {
                    if (failure != null) {
                        controller.tell(new Controller.CancelRegistration(name, registered.registration()));
                    }
                }))
                .thenCompose(stored -> change(
                        name, new DeploymentRequest.Deploy(requestId, checked.digest(), checked.roles(), checked.overrides())));
    }

    CompletionStage<DeploymentState> change(String name, DeploymentRequest request) {
        return askDeployment(deadlineNanos(), name, request).thenCompose(this::tellController);
    }

    CompletionStage<DeploymentState> existing(long deadlineNanos, String name) {
        return askDeployment(deadlineNanos, name, new DeploymentRequest.Get()).thenApply(state -> {
            if (state.phase() == DeploymentState.Phase.ABSENT) {
                throw new FabricException(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'");
            }
            return state;
        });
    }

    /** Lets the controller act at once; if it does not answer it finds the change by itself a little later. */
    CompletionStage<DeploymentState> tellController(DeploymentState state) {
        return ask(controller, (ActorRef<ControllerReply> replyTo) -> new Controller.DesiredChanged(state, replyTo))
                .handle((reply, failure) -> state);
    }

    CompletionStage<DeploymentState> askDeployment(long deadlineNanos, String name, DeploymentRequest request) {
        Function<ActorRef<DeploymentReply>, Deployment.Command> question = replyTo -> new Deployment.Ask(request, replyTo);
        return asking.again(deadlineNanos, () -> ask(deployments.apply(name), question).thenApply(reply -> switch (reply) {
            case DeploymentReply.Done done -> done.state();
            case DeploymentReply.Refused refused -> throw new FabricException(refused.code(), refused.message());
        }));
    }

    <T extends ControllerReply> CompletionStage<T> askController(
            long deadlineNanos, Class<T> wanted, Function<ActorRef<ControllerReply>, Controller.Command> question) {
        return asking.again(deadlineNanos, () -> ask(controller, question).thenApply(reply -> {
            if (reply instanceof ControllerReply.Refused refused) {
                throw new FabricException(refused.code(), refused.message());
            }
            return wanted.cast(reply);
        }));
    }

    <M, R> CompletionStage<R> ask(RecipientRef<M> recipient, Function<ActorRef<R>, M> question) {
        return asking.ask(recipient, question, askTimeout);
    }
}
