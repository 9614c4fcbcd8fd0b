package io.lazuli.meter.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.storage.service.manage.AccountOperations;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Shows and sets the quotas of accounts. */
public final class QuotaRoutes {

    private static final String BYTES = "bytes";
    private static final String RATE = "transactionsPerSecond";

    private final QuotaOperations quotas;
    private final AccountOperations accounts;

    public QuotaRoutes(QuotaOperations quotas, AccountOperations accounts) {
        this.quotas = quotas;
        this.accounts = accounts;
    }

    public CompletionStage<Answer> show(RoutingContext request) {
        return answer(request, quotas::quota);
    }

    public CompletionStage<Answer> set(RoutingContext request) {
        OptionalLong bytes = limit(request, BYTES);
        OptionalLong rate = limit(request, RATE);
        if (bytes.isEmpty() && rate.isEmpty()) {
            throw AdminErrors.invalid("the query must have '" + BYTES + "' or '" + RATE + "'; 0 removes a limit");
        }
        return answer(request, account -> quotas.setQuota(account, bytes, rate));
    }

    private CompletionStage<Answer> answer(
            RoutingContext request, Function<String, CompletionStage<QuotaOperations.Quota>> operation) {
        String account = Parameters.account(request.pathParam("account"));
        return accounts.keys(account).thenCompose(exists -> operation.apply(account)).thenApply(quota -> Answer.ok(
                new JsonObject().put(BYTES, quota.bytes()).put(RATE, quota.transactionsPerSecond())
                        .put("storedBytes", quota.storedBytes())));
    }

    private static OptionalLong limit(RoutingContext request, String name) {
        return request.queryParam(name).isEmpty()
                ? OptionalLong.empty() : OptionalLong.of(Parameters.number(request, name, 0, 0, Long.MAX_VALUE));
    }
}
