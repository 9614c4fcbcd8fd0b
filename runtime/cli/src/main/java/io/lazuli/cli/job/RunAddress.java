package io.lazuli.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A job or one of its runs as commands name them: {@code deployment/role[/number]}.
 *
 * @param number 0 for the job itself
 */
record RunAddress(String deployment, String role, int number) {

    private static final Pattern FORM = Pattern.compile("([^/]+)/([^/]+)(?:/(?:run-)?([1-9][0-9]{0,8}))?");

    static RunAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new CliException("'" + text + "' should name a job as in shop/report, or a run as in shop/report/7");
        }
        return new RunAddress(parts.group(1), parts.group(2), parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    /** Of a job or run in an answer of the API. */
    static RunAddress of(JsonNode json) {
        return new RunAddress(json.path("deployment").asText(), json.path("role").asText(), json.path("number").asInt());
    }

    /** Whether that is this job or run, or a run of this job. */
    boolean covers(JsonNode json) {
        return of(json).equals(number == 0 ? withNumber(json.path("number").asInt()) : this);
    }

    RunAddress withNumber(int other) {
        return new RunAddress(deployment, role, other);
    }

    String path() {
        return CloudCommand.deploymentPath(deployment) + "/jobs/" + AdminClient.encode(role) + "/runs"
                + (number == 0 ? "" : "/" + number);
    }

    @Override
    public String toString() {
        return deployment + "/" + role + (number == 0 ? "" : "/" + number);
    }
}
