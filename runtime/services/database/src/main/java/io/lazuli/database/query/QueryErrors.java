package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import java.util.function.Supplier;

/** Keeps the messages of PostgreSQL, which can quote any row, from callers who may see only a query's result. */
public final class QueryErrors {

    private QueryErrors() {}

    /** @param query a call of {@link Queries}. Its refusals for parameters, for limits and for being busy pass as they are */
    public static <T> T withoutData(Supplier<T> query) {
        try {
            return query.get();
        } catch (RuntimeException e) {
            if (!(e.getCause() instanceof ServerError error) || error.isOfParameter()) {
                throw e;
            }
            String told = "the query has failed with SQLSTATE " + error.state();
            throw e instanceof ApiException ? BoundSql.invalid(told + "; an operator of the database who runs it sees why")
                    : ApiException.busy(told);
        }
    }

    /** For each refusal that quotes the server. */
    static <E extends RuntimeException> E quoting(Exception failure, E refusal) {
        refusal.initCause(failure);
        return refusal;
    }
}
