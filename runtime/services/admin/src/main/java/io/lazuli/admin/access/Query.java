package io.lazuli.admin.access;

import io.lazuli.api.ApiException;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;

/** Reads the query of a request in one way for the decision and for the handler. */
public final class Query {

    public static final String MALFORMED = "the request is malformed; check how its path and query are encoded";

    /** The decoder would drop further ones without a word. */
    private static final int MAX_PARAMETERS = 1_024;

    private Query() {}

    /** @throws ApiException 400 if the query is malformed, or has too many parameters */
    public static List<String> values(RoutingContext context, String name) {
        String query = context.request().query();
        if (query != null && query.length() > MAX_PARAMETERS
                && query.chars().filter(c -> c == '&' || c == ';').count() >= MAX_PARAMETERS) {
            throw ApiException.invalid("a request has at most " + MAX_PARAMETERS
                    + " parameters; put long lists of routes or settings into service.conf");
        }
        try {
            return context.queryParam(name);
        } catch (HttpException e) {
            throw ApiException.invalid(MALFORMED);
        }
    }
}
