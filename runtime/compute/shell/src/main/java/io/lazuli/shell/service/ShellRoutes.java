package io.lazuli.shell.service;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Duplex;
import io.lazuli.api.Routes;
import io.lazuli.api.shell.ShellApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.routes.JobRoutes;
import io.lazuli.host.session.Terminal;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.shell.session.ShellRequest;
import io.lazuli.shell.session.ShellTarget;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Serves {@link ShellApi}.
 *
 * @param relays starts the relay of one shell
 */
public record ShellRoutes(
        FabricService fabric, FormatLevel level, BiFunction<ShellTarget, Optional<Terminal>, CompletionStage<Duplex>> relays) {


    public void addTo(Routes routes) {
        routes.serveWebSocket(ShellApi.RUN, this::run);
        routes.serveWebSocket(ShellApi.EXEC, this::exec);
    }

    /** The run begins in the request that attaches to it, so nobody else can take it over with its secrets. */
    private CompletionStage<Duplex> run(ShellApi.Run request, Call call) {
        admit(request.invocation(), call);
        JobService jobs = fabric.on(call).jobs();
        String requestId = UUID.randomUUID().toString();
        return new JobRoutes(fabric).secretsOfRun(request.name(), request.role(), request.secrets(), call)
                .thenCompose(secrets -> jobs.startInteractive(
                        request.name(), request.role(), requestId, request.invocation().command(), secrets, request.instance()))
                .thenCompose(run -> {
                    call.note("run " + run.number());
                    InstanceKey key = new InstanceKey(request.name(), request.role(), run.number());
                    RunTarget target = new RunTarget(jobs, key, requestId, call.admittedIn().orElse(""));
                    return relays.apply(target, terminal(request.invocation()));
                });
    }

    private CompletionStage<Duplex> exec(ShellApi.Exec request, Call call) {
        admit(request.invocation(), call);
        InstanceKey key = new InstanceKey(request.name(), request.role(), request.index());
        return fabric.on(call).locate(key).thenCompose(found -> {
            ShellTarget.State placed = new ShellTarget.Placed(found.node(), new ShellRequest.Exec(key,
                    call.admittedIn().orElse(found.tenure().tenancy().project()), found.tenure().number(), found.generations(),
                    request.invocation().command()));
            return relays.apply(() -> CompletableFuture.completedStage(placed), terminal(request.invocation()));
        });
    }

    private void admit(ShellApi.Invocation invocation, Call call) {
        invocation.problem().ifPresent(problem -> {
            throw ApiException.invalid(problem);
        });
        call.note(invocation.command().stream().map(ShellQuoting::quoteIfNeeded).collect(Collectors.joining(" ")));
        if (!level.hasReached(FormatLevel.BUILDS)) {
            throw ApiException.nodesTooOld("interactive commands", FormatLevel.BUILDS);
        }
    }

    private static Optional<Terminal> terminal(ShellApi.Invocation invocation) {
        return Optional.ofNullable(invocation.term()).map(type -> new Terminal(type, invocation.columns(), invocation.rows()));
    }
}
