package io.lazuli.cli.job;

import io.lazuli.api.fabric.JobApi.Job;
import io.lazuli.api.fabric.JobApi.Run;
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
            throw new CliException("'" + text + "' should name a job as DEPLOYMENT/ROLE, such as shop/report, or a run as"
                    + " in shop/report/7; 'lazuli jobs' lists them");
        }
        return new RunAddress(parts.group(1), parts.group(2), parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    /** For {@code NAME JOB}, or {@code NAME/JOB} with null as the job. */
    static RunAddress ofJob(String name, String job) {
        String[] parts = (job == null ? name : name + "/" + job).split("/", -1);
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new CliException("name the deployment and the job, as in 'shop nightly' or 'shop/nightly'");
        }
        return new RunAddress(parts[0], parts[1], 0);
    }

    static RunAddress of(Job job) {
        return new RunAddress(job.deployment(), job.role(), 0);
    }

    static RunAddress of(Run run) {
        return new RunAddress(run.deployment(), run.role(), run.number());
    }

    /** Whether that is this job or run, or a run of this job. */
    boolean covers(RunAddress other) {
        return equals(number == 0 ? other.withNumber(0) : other);
    }

    RunAddress withNumber(int other) {
        return new RunAddress(deployment, role, other);
    }

    @Override
    public String toString() {
        return deployment + "/" + role + (number == 0 ? "" : "/" + number);
    }
}
