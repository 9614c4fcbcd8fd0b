package io.lazuli.database.routes;

import static io.lazuli.database.routes.DatabaseViews.shown;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.LoginApi;
import io.lazuli.api.database.OptionApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.routes.DatabaseOperations.Seen;
import java.time.Duration;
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
public record DatabaseRoutes(DatabaseOperations databases, OptionOperations options,
        Function<String, DatabaseApi.Address> addresses, Executor waiting) {

    private static final int MAX_REQUEST_ID_CHARS = 64;

    /** The wait for servers is the smaller of this and two thirds of the request's timeout. */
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
        routes.serve(DatabaseApi.PASSWORD, (request, call) -> password(request.database(), "", call));
        routes.serve(DatabaseApi.ROLL, (request, call) -> roll(request.database(), "", request.from(), call));
        routes.serve(DatabaseApi.SWITCH_OVER, (request, call) ->
                run(call, address -> shown(databases.switchOver(named(request.database(), call), request.to()), address)));
        routes.serve(DatabaseApi.PROMOTE, (request, call) -> run(call, address -> {
            if (!request.acceptLoss()) {
                throw ApiException.invalid("a promotion may lose acknowledged commits, so it needs acceptLoss=true");
            }
            return shown(databases.acceptLoss(named(request.database(), call)), address);
        }));
        addLoginsTo(routes);
        addServersTo(routes);
    }

    private void addLoginsTo(Routes routes) {
        routes.serve(LoginApi.ADD, (request, call) -> run(call, address -> {
            call.note("login " + request.login() + ", access " + ApiJson.word(request.access()));
            return shown(
                    options.addLogin(named(request.database(), call), request.login(), request.access(), limit(call)), address);
        }));
        routes.serve(LoginApi.REMOVE, (request, call) -> run(call, address -> {
            call.note("login " + request.login());
            options.removeLogin(named(request.database(), call), request.login(), limit(call));
            return Empty.INSTANCE;
        }));
        routes.serve(LoginApi.PASSWORD, (request, call) -> password(request.database(), request.login(), call));
        routes.serve(LoginApi.ROLL, (request, call) -> roll(request.database(), request.login(), request.from(), call));
    }

    private void addServersTo(Routes routes) {
        routes.serve(OptionApi.SET, (request, call) -> run(call, address -> {
            Seen changed = options.set(named(request.database(), call), request.settings().values(), limit(call));
            call.note("settings " + changed.entry().definition().options().settings());
            return shown(changed, address);
        }));
        routes.serve(OptionApi.SCRATCH, (request, call) -> run(call, address -> {
            call.note(request.allowed() ? "allowed" : "forbidden");
            return shown(options.allowScratch(named(request.database(), call), request.allowed(), limit(call)), address);
        }));
        routes.serve(OptionApi.RESTART, (request, call) ->
                run(call, address -> shown(options.restart(named(request.database(), call)), address)));
        routes.serve(OptionApi.LOG, (request, call) ->
                run(call, address -> options.log(named(request.database(), call), request.node(), request.entries())));
        routes.serve(OptionApi.EXTENSIONS, (request, call) -> run(call, address -> options.extensions()));
        routes.serve(OptionApi.ALLOW_EXTENSION, (request, call) -> allowExtension(request.extension(), true, call));
        routes.serve(OptionApi.FORBID_EXTENSION, (request, call) -> allowExtension(request.extension(), false, call));
    }

    private CompletionStage<OptionApi.Extensions> allowExtension(String extension, boolean allowed, Call call) {
        call.note("extension " + extension);
        return run(call, address -> options.allowExtension(extension, allowed, limit(call)));
    }

    /** @param login empty for the owner */
    private CompletionStage<DatabaseApi.Login> password(String database, String login, Call call) {
        return run(call, address -> {
            Databases.Logins logins = databases.logins(named(database, call), login);
            noteVersion(login, logins.passwordVersion(), call);
            return DatabaseApi.Login.of(database, Definition.login(database, login, logins.activeIndex()),
                    logins.passwords().get(logins.activeIndex()), logins.passwordVersion(), address);
        });
    }

    private CompletionStage<DatabaseApi.Rolled> roll(String database, String login, int fromVersion, Call call) {
        return run(call, address -> {
            DatabaseApi.Rolled rolled = databases.roll(named(database, call), login, fromVersion, limit(call));
            noteVersion(login, rolled.passwordVersion(), call);
            return rolled;
        });
    }

    private static void noteVersion(String login, int passwordVersion, Call call) {
        call.note((login.isEmpty() ? "" : "login " + login + ", ") + "version " + passwordVersion);
    }

    private Seen create(DatabaseApi.Create request, Call call) {
        if (request.requestId().length() > MAX_REQUEST_ID_CHARS) {
            throw ApiException.invalid("'requestId' can have at most " + MAX_REQUEST_ID_CHARS + " characters");
        }
        String project = call.admittedIn().or(call::project).orElse(Resource.DEFAULT_PROJECT);
        return databases.create(request.database(), project, Optional.ofNullable(request.version()),
                Optional.ofNullable(request.locale()), request.requestId(), limit(call));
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

    private static ApiException error(DatabaseException refused) {
        return switch (refused.reason()) {
            case NOT_FOUND -> new ApiException(404, "DatabaseNotFound", refused.getMessage());
            case EXISTS -> new ApiException(409, "DatabaseAlreadyExists", refused.getMessage());
            case INVALID -> ApiException.invalid(refused.getMessage());
            case NO_ENGINE -> new ApiException(409, "NoDatabaseEngine", refused.getMessage());
            case CONFLICT -> new ApiException(409, "DatabaseConflict", refused.getMessage());
            case QUOTA_EXCEEDED -> new ApiException(409, "QuotaExceeded", refused.getMessage());
            case BUSY -> new ApiException(503, "DatabaseUnavailable", refused.getMessage());
        };
    }
}
