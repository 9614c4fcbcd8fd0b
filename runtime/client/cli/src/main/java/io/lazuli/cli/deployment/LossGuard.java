package io.lazuli.cli.deployment;

import io.lazuli.api.Endpoint;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Finds the files that a command would delete with the programs that it ends, and refuses the command if it is asked to. */
public final class LossGuard {

    static final String FLAG = "--fail-on-loss";

    /** The cloud waits 3 s for a silent node, and may have to read the package first. */
    static final Duration TIMEOUT = Duration.ofSeconds(8);
    /** The cloud waits half of it for a silent node. */
    private static final Duration QUICK_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_NAMED_INSTANCES = 8;
    private static final String UNCHECKED = "not all files of the running programs could be checked";

    @Option(names = FLAG,
            description = "Change nothing if that would delete files that programs wrote outside volumes, or if the check for "
                    + "them is incomplete.")
    private boolean failsOnLoss;

    /** The lines for standard error; none if no file is lost. */
    public record Warning(List<String> lines) {

        public void print(Console console) {
            lines.forEach(console::note);
        }
    }

    boolean failsOnLoss() {
        return failsOnLoss;
    }

    /**
     * Checks a command of a deployment. Without the flag it never fails, and waits at most 3 s for the cloud.
     *
     * @throws CliException with the flag, unless the check is complete and has found nothing
     */
    Warning check(AdminClient admin, ConfigApi.EndingCommand command) {
        return check(admin, ConfigApi.COMMAND_LOSSES, command.withQuick(!failsOnLoss), " of " + command.name(), command.name());
    }

    /** As {@link #check(AdminClient, ConfigApi.EndingCommand)}, for the instances that a drain of the node moves. */
    public Warning checkNode(AdminClient admin, String node) {
        return check(admin, ConfigApi.NODE_LOSSES, new ConfigApi.NodeDrain(node, !failsOnLoss), " on " + node, "NAME");
    }

    private <Q extends Record> Warning check(
            AdminClient admin, Endpoint<Q, ConfigApi.Losses> endpoint, Q request, String place, String deployment) {
        ConfigApi.Losses found = ask(admin.impatient(failsOnLoss ? TIMEOUT : QUICK_TIMEOUT), endpoint, request);
        List<String> all = found.instances() == null ? List.of() : found.instances();
        String writers = (all.isEmpty() ? "the programs"
                : String.join(", ", all.stream().limit(MAX_NAMED_INSTANCES).toList())
                        + (all.size() > MAX_NAMED_INSTANCES ? " and " + (all.size() - MAX_NAMED_INSTANCES) + " more" : ""))
                + place + (all.size() == 1 ? " has" : " have");
        String flags = "The flags are those of 'lazuli set " + deployment + "'.";
        refuseIfAsked(found, writers, flags + " ");
        List<String> lines = new ArrayList<>();
        if (!found.losses().isEmpty()) {
            lines.add("lazuli: warning: this command deletes what " + writers + " written outside volumes:");
            lines.addAll(linesOf(found));
            lines.add(flags + " With " + FLAG + " this command refuses instead.");
        }
        if (found.partial()) {
            lines.add("lazuli: warning: " + UNCHECKED + "; this command deletes those outside volumes, and 'lazuli events' "
                    + "names them afterwards");
        }
        return new Warning(lines);
    }

    /** Without the flag, a request that fails gives an answer too. */
    <Q extends Record> ConfigApi.Losses ask(AdminClient admin, Endpoint<Q, ConfigApi.Losses> endpoint, Q request) {
        try {
            return admin.call(endpoint, request);
        } catch (AdminException e) {
            if (e.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                return unchecked(e);
            }
            if (failsOnLoss && !e.code().equals("DeploymentNotFound")) {
                throw !e.isUnknownRoute() ? e : new CliException("the cloud's version of Lazuli cannot check "
                        + "this command for lost files; upgrade it first, or leave out " + FLAG);
            }
            // An earlier release lacks the route. The command itself meets any other refusal again, and explains it.
            return ConfigApi.Losses.NONE;
        } catch (CliException e) {
            return unchecked(e);
        }
    }

    private ConfigApi.Losses unchecked(RuntimeException cause) {
        if (failsOnLoss) {
            throw new CliException("nothing was changed, because the check of " + FLAG + " has failed: " + cause.getMessage());
        }
        return new ConfigApi.Losses(List.of(), true);
    }

    /**
     * @param writers the subject of "written", with its "has" or "have"
     * @param advice goes before the last sentence
     */
    void refuseIfAsked(ConfigApi.Losses found, String writers, String advice) {
        if (failsOnLoss && !found.losses().isEmpty()) {
            throw new CliException("nothing was changed, because this command would delete what " + writers
                    + " written outside volumes:\n" + String.join("\n", linesOf(found)) + "\n"
                    + (found.partial() ? "Not all files could be checked. " : "") + advice + "To delete the files, leave out "
                    + FLAG + ".");
        }
        if (failsOnLoss && Boolean.TRUE.equals(found.unsupported())) {
            throw new CliException("nothing was changed, because the cloud cannot check these programs for lost files: that "
                    + "needs nodes that run Linux and support volumes; leave out " + FLAG);
        }
        if (failsOnLoss && found.partial()) {
            throw new CliException("nothing was changed, because " + UNCHECKED + ": a node has not answered, or has too many "
                    + "files; try again when 'lazuli status' shows all nodes up, or leave out " + FLAG);
        }
    }

    static List<String> linesOf(ConfigApi.Losses found) {
        return found.losses().stream().map(loss -> "  " + loss.role() + ": " + loss.path() + " (" + loss.remedy() + ")").toList();
    }
}
