package io.lazuli.api.audit;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;

/** Who has changed what, who has read a key or a secret, and who was refused. */
public final class AuditApi {

    public static final int MAX_RESULTS = 1_000;

    public static final Endpoint<ListEntries, Entries> LIST = Endpoint.get(
            "/audit", Permission.OWN, ListEntries.class, Entries.class,
            "Lists the entries of the audit log on what the caller owns, the newest first").on(Target.ANY);

    private AuditApi() {}

    /** {@code GAP} stands for entries that a node could not store. */
    public enum Kind { CHANGE, DISCLOSURE, REFUSAL, DATA, GAP }

    /** {@code FAILED} is a request that was allowed and got an error. */
    public enum Outcome { OK, FAILED, REFUSED }

    public record ListEntries(
            @InQuery("The first moment, in milliseconds since 1970") @Range Long sinceMillis,
            @InQuery("The first moment that is left out") @Range Long untilMillis,
            @InQuery(value = "Such as admin or token/ci", ignoresEmpty = true) String principal,
            @InQuery(value = "Such as deployment/cart, account/photos, project/shop or cloud", ignoresEmpty = true)
                    String resource,
            @InQuery Kind kind,
            @InQuery Outcome outcome,
            @InQuery(value = "The nextMarker of the page before", ignoresEmpty = true) String marker,
            @InQuery(fallback = "100") @Range(min = 1, max = MAX_RESULTS) Integer maxResults) {}

    /** @param nextMarker is also given with a page that is not full, if the search has not reached the end */
    public record Entries(List<Entry> entries, @Omittable String nextMarker) {}

    /**
     * @param count how many requests the entry stands for; the time and the target are those of the first
     * @param principal empty if the caller is unknown
     * @param action the method and the declared path
     * @param target the path as it was sent, without the query
     * @param project empty for the cloud
     * @param code of the error, or empty
     * @param node that has taken the request
     */
    public record Entry(String id, long atMillis, String kind, String outcome, long count, String principal, String address,
            String action, String target, String resource, String project, String detail, int status, String code,
            String node) {}
}
