package io.lazuli.api.meter;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import io.lazuli.api.storage.OfAccount;

/** The quotas of storage accounts. A limit of 0 is none. */
public final class QuotaApi {

    public static final Endpoint<OfAccount, Quota> SHOW = Endpoint.get(
            "/accounts/{account}/quota", Permission.READ, OfAccount.class, Quota.class, "Shows the limits of an account")
            .on(Target.ACCOUNT);
    public static final Endpoint<SetQuota, Quota> SET = Endpoint.put(
            "/accounts/{account}/quota", Permission.OWN, SetQuota.class, Quota.class,
            "Changes the limits that the query names; 0 removes one");

    private QuotaApi() {}

    public record SetQuota(
            @InPath @Named(Name.ACCOUNT) String account, @InQuery @Range Long bytes,
            @InQuery @Range Long transactionsPerSecond) {}

    /** @param storedBytes as last measured */
    public record Quota(long bytes, long transactionsPerSecond, long storedBytes) {}
}
