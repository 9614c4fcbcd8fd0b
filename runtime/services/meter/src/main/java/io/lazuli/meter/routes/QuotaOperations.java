package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The quotas of storage accounts. Stages fail with {@link ApiException}. */
public interface QuotaOperations {

    /**
     * A limit of 0 is none.
     *
     * @param storedBytes as last measured
     */
    record Quota(long bytes, long transactionsPerSecond, long storedBytes) {}

    CompletionStage<Quota> quota(String account);

    /** Changes the limits that are given. */
    CompletionStage<Quota> setQuota(String account, OptionalLong bytes, OptionalLong transactionsPerSecond);
}
