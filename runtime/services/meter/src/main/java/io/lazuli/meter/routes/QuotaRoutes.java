package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.meter.QuotaApi;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Shows and sets the quotas of accounts. */
public record QuotaRoutes(QuotaOperations quotas, KnownOwners owners) {

    public void addTo(Routes routes) {
        routes.serve(QuotaApi.SHOW, request -> ofAccount(request.account(), quotas::quota));
        routes.serve(QuotaApi.SET, this::set);
    }

    private CompletionStage<QuotaApi.Quota> set(QuotaApi.SetQuota request) {
        if (request.bytes() == null && request.transactionsPerSecond() == null) {
            throw ApiException.invalid("the query must have 'bytes' or 'transactionsPerSecond'; 0 removes a limit");
        }
        return ofAccount(request.account(),
                account -> quotas.setQuota(account, given(request.bytes()), given(request.transactionsPerSecond())));
    }

    private CompletionStage<QuotaApi.Quota> ofAccount(
            String account, Function<String, CompletionStage<QuotaOperations.Quota>> operation) {
        return owners.account().apply(account).thenCompose(exists -> operation.apply(account))
                .thenApply(quota -> new QuotaApi.Quota(quota.bytes(), quota.transactionsPerSecond(), quota.storedBytes()));
    }

    private static OptionalLong given(Long limit) {
        return limit == null ? OptionalLong.empty() : OptionalLong.of(limit);
    }
}
