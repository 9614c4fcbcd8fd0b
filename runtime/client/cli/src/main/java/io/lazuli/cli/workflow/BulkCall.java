package io.lazuli.cli.workflow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.workflow.BulkApi;
import io.lazuli.api.workflow.BulkApi.Report;
import io.lazuli.api.workflow.BulkApi.Stamped;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import picocli.CommandLine.Mixin;

/** Counts a selection, asks, and then acts on exactly those workflows. */
abstract class BulkCall extends HubCall {

    @Mixin
    private FilterOptions options;

    @Mixin
    private Confirmation confirmation;

    /** @param withParent the failed children that were left to the rewind of their parents */
    private record Count(List<Stamped> workflows, int withParent) {}

    /**
     * @param action as the API and the question name it
     * @param rest of the question, behind the count
     * @param send is given the chosen statuses and one batch
     */
    final void act(String action, String rest, BiFunction<List<String>, List<Stamped>, Report> send) {
        WorkflowApi.Filter filter = options.filter();
        // An unset variable of a script must not select everything.
        if ("".equals(filter.name()) || "".equals(filter.prefix())) {
            throw new CliException("--name and --prefix must not be empty");
        }
        Count count = count(action, filter);
        List<Stamped> all = count.workflows();
        if (!all.isEmpty()) {
            confirmation.require(() -> action + " " + all.size() + (all.size() == 1 ? " workflow" : " workflows")
                    + " of the hub " + hub() + rest
                    + (count.withParent() == 0 ? "" : ", with " + count.withParent() + " of their failed children"));
        }
        Report report = Report.NOTHING;
        for (int from = 0; from < all.size(); from += BulkApi.MAX_BATCH) {
            List<Stamped> batch = all.subList(from, Math.min(all.size(), from + BulkApi.MAX_BATCH));
            if (from > 0) {
                console().progress(from + " of " + all.size());
            }
            try {
                report = report.plus(Patience.patiently(() -> send.apply(filter.statuses(), batch)));
            } catch (AdminException | CliException e) {
                if (from == 0 && e instanceof AdminException refusal
                        && refusal.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw e;
                }
                print(report, count);
                throw new CliException(e.getMessage() + "; of the " + batch.size() + " workflows from '" + batch.getFirst().id()
                        + "' on some may be done, and " + (all.size() - from - batch.size()) + " more were not tried"
                        + (action.equals("signal") ? ". A new command sends the signal again to those that have it" : ""));
            }
        }
        print(report, count);
        if (report.refused() > 0) {
            throw new CliException("the hub has refused " + report.refused() + " of " + all.size());
        }
    }

    private Count count(String action, WorkflowApi.Filter filter) {
        // An id that is used again during the count may come twice.
        Map<String, Stamped> found = new LinkedHashMap<>();
        int withParent = 0;
        String marker = null;
        do {
            BulkApi.Selected page = cloud().call(BulkApi.SELECT, new BulkApi.Select(account(), hub(), action, filter, marker));
            page.workflows().forEach(one -> found.put(one.id(), one));
            withParent += page.withParent();
            marker = page.nextMarker();
            if (found.size() > BulkApi.MAX_SELECTION) {
                throw new CliException("nothing was done: a selection has at most " + BulkApi.MAX_SELECTION
                        + " workflows; divide it with --since and --until");
            }
        } while (marker != null);
        return new Count(List.copyOf(found.values()), withParent);
    }

    private void print(Report report, Count count) {
        if (json) {
            printJson(ApiJson.read(ApiJson.write(report), ObjectNode.class).put("selected", count.workflows().size())
                    .put("withParent", count.withParent()));
            return;
        }
        console().print(count.workflows().isEmpty() ? "Nothing was done: no workflow matches."
                : "Done: " + report.done() + ". Skipped: " + report.skipped() + ". Refused: " + report.refused() + "."
                        + (count.withParent() == 0 ? "" : " Failed children left to their parents: " + count.withParent() + "."));
        report.skippedExamples().forEach(one -> console().print(Console.plain("Skipped " + one.id() + ": " + one.reason())));
        report.refusedExamples().forEach(one -> console().print(Console.plain("Refused " + one.id() + ": " + one.reason())));
    }
}
