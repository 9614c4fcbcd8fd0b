package io.lazuli.database.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.routes.DatabaseOperations.Seen;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What the API does with SQL databases.
 *
 * @param addresses by the host at which a client has reached this node
 */
public record DatabaseRoutes(DatabaseOperations databases, Function<String, DatabaseApi.Address> addresses, Executor waiting) {

    private static final int MAX_REQUEST_ID_CHARS = 64;

    /** A request waits for servers at most so long, and for two thirds of its time. */
    private static final long MAX_WAIT_MILLIS = 20_000;

    public void addTo(Routes routes) {
        routes.explain(DatabaseException.class, DatabaseRoutes::error);
        routes.serve(DatabaseApi.LIST, (request, call) -> run(call,
                address -> new DatabaseApi.Databases(databases.list().stream().map(seen -> shown(seen, address)).toList())));
        routes.serve(DatabaseApi.SHOW, (request, call) ->
                run(call, address -> shown(databases.show(named(request.database(), call)), address)));
        routes.answer(DatabaseApi.CREATE, (request, call) -> run(call, address -> shown(create(request, call), address))
                .thenApply(made -> new Answer<>(made.serves() ? 201 : 202, made)));
        routes.serve(DatabaseApi.DELETE, (request, call) -> run(call, address -> {
            databases.delete(named(request.database(), call), request.id());
            return Empty.INSTANCE;
        }));
        routes.serve(DatabaseApi.PASSWORD, (request, call) -> run(call, address -> {
            Databases.Logins logins = databases.logins(named(request.database(), call));
            call.note("version " + logins.passwordVersion());
            return DatabaseApi.Login.of(request.database(), Definition.login(request.database(), logins.activeIndex()),
                    logins.passwords().get(logins.activeIndex()), logins.passwordVersion(), address);
        }));
        routes.serve(DatabaseApi.ROLL, (request, call) -> run(call, address -> {
            DatabaseApi.Rolled rolled = databases.roll(named(request.database(), call), request.from(), limit(call));
            call.note("version " + rolled.passwordVersion());
            return rolled;
        }));
        routes.serve(DatabaseApi.SWITCH_OVER, (request, call) ->
                run(call, address -> shown(databases.switchOver(named(request.database(), call), request.to()), address)));
        routes.serve(DatabaseApi.PROMOTE, (request, call) -> run(call, address -> {
            if (!request.acceptLoss()) {
                throw ApiException.invalid("a promotion may lose acknowledged commits, so it needs acceptLoss=true");
            }
            return shown(databases.acceptLoss(named(request.database(), call)), address);
        }));
    }

    private Seen create(DatabaseApi.Create request, Call call) {
        if (request.requestId().length() > MAX_REQUEST_ID_CHARS) {
            throw ApiException.invalid("'requestId' can have at most " + MAX_REQUEST_ID_CHARS + " characters");
        }
        String project = call.admittedIn().or(call::project).orElse(Resource.DEFAULT_PROJECT);
        return databases.create(request.database(), project, Optional.ofNullable(request.version()), request.requestId(),
                limit(call));
    }

    private <T> CompletionStage<T> run(Call call, Function<DatabaseApi.Address, T> work) {
        DatabaseApi.Address address = addresses.apply(call.host());
        return CompletableFuture.supplyAsync(() -> work.apply(address), waiting);
    }

    private static DatabaseOperations.Named named(String name, Call call) {
        return new DatabaseOperations.Named(name, call.admittedIn());
    }

    private static Duration limit(Call call) {
        return Duration.ofMillis(Math.min(MAX_WAIT_MILLIS, call.timeoutMillis() * 2 / 3));
    }

    private static DatabaseApi.Database shown(Seen seen, DatabaseApi.Address address) {
        Definition definition = seen.entry().definition();
        int version = seen.entry().passwordVersion();
        Optional<DatabaseStatus> status = seen.status();
        List<DatabaseStatus.Copy> copies = status.map(DatabaseStatus::copies).orElse(List.of());
        long sizeBytes = copies.stream().filter(copy -> copy.role() == DatabaseStatus.Role.PRIMARY).findAny()
                .or(() -> copies.stream().max(Comparator.comparingLong(DatabaseStatus.Copy::sizeBytes)))
                .map(DatabaseStatus.Copy::sizeBytes).orElse(0L);
        return new DatabaseApi.Database(
                definition.name(), definition.project(), definition.id(), definition.majorVersion(), seen.entry().createdMillis(),
                status.map(known -> ApiJson.word(known.health())).orElse(DatabaseApi.Database.UNKNOWN),
                status.map(DatabaseStatus::primary).orElse(""), status.map(DatabaseStatus::epoch).orElse(0L),
                status.map(DatabaseStatus::failovers).orElse(0L), status.map(DatabaseStatus::wantedCopies).orElse(0),
                status.map(known -> ApiJson.word(known.room())).orElse(DatabaseApi.Database.UNKNOWN),
                sizeBytes, copies.stream().mapToInt(DatabaseStatus.Copy::connections).sum(),
                Definition.login(definition.name(), Definition.loginIndex(version)), version, address,
                copies.stream().map(copy -> shown(copy, definition.nodes())).toList(),
                status.map(DatabaseStatus::problems).orElse(List.of("Its supervisor does not answer. It may still serve.")));
    }

    private static DatabaseApi.Copy shown(DatabaseStatus.Copy copy, Definition.NodeOrders nodes) {
        return new DatabaseApi.Copy(copy.node(), ApiJson.word(copy.role()), copy.votes(), copy.lagBytes(), copy.sizeBytes(),
                copy.connections(), copy.pid(), copy.port(),
                nodes.drained().contains(copy.node()) || nodes.retired().contains(copy.node()));
    }

    private static ApiException error(DatabaseException refused) {
        return switch (refused.reason()) {
            case NOT_FOUND -> new ApiException(404, "DatabaseNotFound", refused.getMessage());
            case EXISTS -> new ApiException(409, "DatabaseAlreadyExists", refused.getMessage());
            case INVALID -> ApiException.invalid(refused.getMessage());
            case NO_ENGINE -> new ApiException(409, "NoDatabaseEngine", refused.getMessage());
            case CONFLICT -> new ApiException(409, "DatabaseConflict", refused.getMessage());
            case BUSY -> new ApiException(503, "DatabaseUnavailable", refused.getMessage());
        };
    }
}
