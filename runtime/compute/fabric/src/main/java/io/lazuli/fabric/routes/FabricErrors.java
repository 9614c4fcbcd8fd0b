package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The errors of the management API that stand for the fabric's refusals. */
final class FabricErrors {

    private FabricErrors() {}

    static void addTo(Routes routes) {
        routes.explain(FabricException.class,
                refused -> new ApiException(status(refused.code()), code(refused.code()), refused.getMessage()));
    }

    private static int status(FabricErrorCode code) {
        return switch (code) {
            case INVALID_NAME, INVALID_PACKAGE, INVALID_COUNT -> 400;
            case DEPLOYMENT_NOT_FOUND, ROLE_NOT_FOUND, INSTANCE_NOT_FOUND, ACCOUNT_NOT_FOUND, VERSION_NOT_FOUND,
                    RUN_NOT_FOUND, PROJECT_NOT_FOUND, SECRET_NOT_FOUND, DATABASE_NOT_FOUND, JOB_NOT_FOUND -> 404;
            case FORBIDDEN, WILDCARD_NOT_GRANTED -> 403;
            case DEPLOYMENT_ALREADY_EXISTS, TOO_MANY_DEPLOYMENTS, INSTANCE_NOT_RUNNING, ACCOUNT_ALREADY_EXISTS,
                    ACCOUNT_BEING_DELETED, ACCOUNT_CONFIGURED, TOO_MANY_ACCOUNTS, ROUTE_TAKEN, NODE_NEEDED, UPDATE_CONFLICT,
                    RUN_REFUSED, PROJECT_ALREADY_EXISTS, PROJECT_NOT_EMPTY, TOO_MANY_PROJECTS, OTHER_PROJECT, QUOTA_EXCEEDED,
                    SANDBOX_IMPOSSIBLE, MOVE_REFUSED, DATABASE_NOT_CREATED, NETWORK_REFUSED -> 409;
            case NETWORK_REQUIRED, PORT_REFUSED, BUILD_OUTDATED, JOB_REFUSED -> 409;
            case PACKAGE_TOO_LARGE -> 413;
            case UNAVAILABLE -> 503;
        };
    }

    /** Such as {@code RouteTaken}. */
    private static String code(FabricErrorCode code) {
        return Stream.of(code.name().split("_")).map(FabricErrors::capitalized).collect(Collectors.joining());
    }

    static String capitalized(String word) {
        return word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT);
    }
}
