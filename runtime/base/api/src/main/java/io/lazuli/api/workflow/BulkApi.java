package io.lazuli.api.workflow;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;
import java.util.stream.Stream;

/**
 * Acts on a selection of workflows in two steps. {@link #SELECT} names each of them with a stamp, so the caller has their count.
 * The other endpoints act only on the workflows that are handed back, and each request may be repeated.
 */
public final class BulkApi {

    /** The command line and the console confirm no more at once. */
    public static final int MAX_SELECTION = 100_000;
    /** Of one request. */
    public static final int MAX_BATCH = 100;
    /** Of the skipped workflows of a report, and of the refused ones. */
    public static final int MAX_EXAMPLES = 5;

    /** The quotes of the largest payload are escaped, and a full batch stands beside it. */
    static final int MAX_SIGNAL_BODY_BYTES = 3 * WorkflowApi.MAX_PAYLOAD_BYTES;
    private static final String ALL = HubApi.HUB + "/workflows";
    static final String STATUSES = "A workflow that has none of these by now is skipped; any open one if none is given";

    public static final Endpoint<Select, Selected> SELECT = Endpoint.get(
            ALL + "/selection", Permission.OPERATE, Select.class, Selected.class,
            "Lists the workflows on which an action would act, each with the stamp that the action needs")
            .revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<SignalAll, Report> SIGNAL = Endpoint.post(
            ALL + "/signal", Permission.OPERATE, SignalAll.class, Report.class,
            "Sends a signal to up to 100 workflows of a selection, once to each").on(Target.ACCOUNT);
    public static final Endpoint<TerminateAll, Report> TERMINATE = Endpoint.post(
            ALL + "/terminate", Permission.OPERATE, TerminateAll.class, Report.class,
            "Ends up to 100 workflows of a selection at once, without their code").on(Target.ACCOUNT);
    public static final Endpoint<RewindAll, Report> REWIND = Endpoint.post(
            ALL + "/rewind", Permission.OPERATE, RewindAll.class, Report.class,
            "Lets up to 100 failed workflows of a selection go on").on(Target.ACCOUNT);

    private BulkApi() {}

    public record Select(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = "signal, terminate or rewind", fallback = "") String action,
            @InQuery WorkflowApi.Filter filter,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /**
     * It may be short or empty, and still have a next one.
     *
     * @param withParent how many failed children are left out, because the rewind of a selected parent decides about them
     */
    public record Selected(List<Stamped> workflows, int withParent, @Omittable String nextMarker) {}

    /** @param stamp tells this workflow from a later one with its id, and what it has got since */
    public record Stamped(String id, String stamp) {}

    public record SignalAll(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = STATUSES, name = "status") List<String> statuses,
            @InBody(maxBytes = MAX_SIGNAL_BODY_BYTES) SignalBatch batch) {}

    /** @param payload as text; empty for none */
    public record SignalBatch(List<Stamped> workflows, String name, String payload) {}

    public record TerminateAll(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = STATUSES, name = "status") List<String> statuses,
            @InQuery(value = "Whether their open children end too", fallback = "true") Boolean recursive,
            @InBody Batch batch) {}

    public record RewindAll(@InPath @Named(Name.ACCOUNT) String account, @InPath String hub, @InBody Batch batch) {}

    /** @param reason for people; empty for none */
    public record Batch(List<Stamped> workflows, String reason) {}

    /**
     * @param skipped those that have changed since they were selected, also by an earlier request
     * @param refused those that the hub has decided against
     */
    public record Report(int done, int skipped, int refused, List<Example> skippedExamples, List<Example> refusedExamples) {

        public static final Report NOTHING = new Report(0, 0, 0, List.of(), List.of());

        public Report plus(Report other) {
            return new Report(done + other.done, skipped + other.skipped, refused + other.refused,
                    first(skippedExamples, other.skippedExamples), first(refusedExamples, other.refusedExamples));
        }

        private static List<Example> first(List<Example> earlier, List<Example> later) {
            return Stream.concat(earlier.stream(), later.stream()).limit(MAX_EXAMPLES).toList();
        }
    }

    public record Example(String id, String reason) {}
}
