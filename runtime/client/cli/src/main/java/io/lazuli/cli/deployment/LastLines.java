package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.job.JobClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an instance or a run wrote before it failed. The nodes have hidden the secrets in it.
 *
 * @param problem why the log cannot be read; empty if it was
 */
record LastLines(String source, List<String> lines, String problem) {

    static final int MAX_LINES = 25;
    private static final int MAX_LINE_CHARS = 500;
    private static final int TAIL_BYTES = 64 << 10;
    private static final Pattern RECORD_START = Pattern.compile("^\\d{4}-\\S+Z (OUT( |$))?");
    /** The node's own record after each run. */
    private static final Pattern END_OF_RUN = Pattern.compile("\\d{4}-\\S+Z INFO (ended: (.*)|stopped)");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

    /** @param instance {@code role/index} */
    static LastLines ofInstance(AdminClient admin, String deployment, String instance, String error) {
        return read(instance, error, () -> {
            DeploymentApi.Log page = admin.call(
                    DeploymentApi.LOG, new DeploymentApi.ReadLog(deployment, instance, (long) -TAIL_BYTES, TAIL_BYTES));
            // A page ends with its file, and the log may just have been rotated.
            return page.text() + admin.call(
                    DeploymentApi.LOG, new DeploymentApi.ReadLog(deployment, instance, page.nextOffset(), TAIL_BYTES)).text();
        });
    }

    /** @param run {@code deployment/role/number} */
    static LastLines ofRun(JobClient jobs, String run) {
        return read(run, "", () -> jobs.endOfLog(run, TAIL_BYTES));
    }

    private static LastLines read(String source, String error, Supplier<String> log) {
        try {
            return new LastLines(source, select(log.get(), error), "");
        } catch (AdminException | CliException e) {
            return new LastLines(source, List.of(), e.getMessage());
        }
    }

    /**
     * The end of the last run that ended with this error, or else of the log. Another run, or the old version, may have written
     * since.
     */
    static List<String> select(String log, String error) {
        List<String> all = log.lines().toList();
        int end = all.size();
        for (int at = 0; at < all.size(); at++) {
            Matcher ended = END_OF_RUN.matcher(all.get(at));
            end = ended.matches() && ended.group(2) != null && error.contains(ended.group(2)) ? at : end;
        }
        int start = end;
        while (start > 0 && end - start < MAX_LINES && !END_OF_RUN.matcher(all.get(start - 1)).matches()) {
            start--;
        }
        return all.subList(start, end).stream().map(LastLines::readable).toList();
    }

    private static String readable(String line) {
        String text = Console.plain(COLOUR.matcher(RECORD_START.matcher(line).replaceFirst("")).replaceAll(""));
        return text.length() <= MAX_LINE_CHARS ? text : text.substring(0, text.offsetByCodePoints(MAX_LINE_CHARS, -1)) + "…";
    }

    void print(Console console) {
        if (!problem.isEmpty()) {
            console.note("The log of " + source + " cannot be read: " + problem);
        } else if (!lines.isEmpty()) {
            console.note("Last lines of " + source + ":");
            lines.forEach(line -> console.note(("  " + line).stripTrailing()));
        }
    }
}
