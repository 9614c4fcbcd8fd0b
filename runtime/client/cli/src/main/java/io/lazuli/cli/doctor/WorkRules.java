package io.lazuli.cli.doctor;

import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The work of users that fails. The cloud itself is well, so these are notes unless the caller asks for warnings. */
final class WorkRules {

    private WorkRules() {}

    static void judge(TroubleApi.Troubles told, Finding.Severity severity, Diagnosis diagnosis) {
        told.unchecked().forEach(reason -> diagnosis.unchecked("", reason, Check.WORK));
        if (told.unchecked().isEmpty()) {
            diagnosis.checked(Check.WORK, "the instances, scheduled jobs, queues and last updates of deployments");
        }
        // HubRules and DatabaseRules tell more about theirs.
        told.troubles().stream()
                .filter(trouble -> !TroubleApi.Kind.WORKFLOWS.isOf(trouble) && !TroubleApi.Kind.DATABASE.isOf(trouble))
                .forEach(trouble -> diagnosis.add(
                        severity, Check.WORK, "", problem(trouble), trouble.consequence(), trouble.remedy()));
        if (told.more() > 0) {
            diagnosis.add(severity, Check.WORK, "", Words.count(told.more(), "more trouble") + " did not fit into this list",
                    "more work fails than is shown", "list those of one project with 'lazuli status --project NAME'");
        }
    }

    /** Users have written the cause, and no line of theirs may look like a finding. */
    static String problem(Trouble trouble) {
        String since = trouble.sinceMillis() == null ? ""
                : " (" + (TroubleApi.Kind.UPDATE.isOf(trouble) ? "begun " : "since ")
                        + Instant.ofEpochMilli(trouble.sinceMillis()).truncatedTo(ChronoUnit.SECONDS) + ")";
        return trouble.problem() + since
                + (trouble.cause().isEmpty() ? "" : ": " + trouble.cause().replaceAll("\\R|\\p{Cntrl}", " "));
    }
}
