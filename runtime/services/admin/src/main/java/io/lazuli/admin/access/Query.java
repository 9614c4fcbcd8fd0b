package io.lazuli.admin.access;

import io.lazuli.api.ApiException;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;

/** Reads the query of a request in one way for the decision and for the handler. */
public final class Query {

    public static final String MALFORMED = "the request is malformed; check how its path and query are encoded";

    private Query() {}

    /** @throws ApiException 400 if the query is malformed */
    public static List<String> values(RoutingContext context, String name) {
        try {
            return context.queryParam(name);
        } catch (HttpException e) {
            throw ApiException.invalid(MALFORMED);
        }
    }
}
