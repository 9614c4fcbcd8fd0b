package io.lazuli.cli.identity;

import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.identity.MailApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;

/** What keeps invitations and resets from their readers. It sends nothing. A cloud without a mail server gets no line. */
final class MailRules extends ServiceCheck<MailApi.MailStatus> {

    private static final Check CHECK = new Check("mail");

    MailRules() {
        super(CHECK, FormatLevel.ACCOUNTS);
    }

    @Override
    public Check failsAs() {
        return IdentityRules.CHECK;
    }

    @Override
    public MailApi.MailStatus gather(CloudProbe cloud) {
        return cloud.admin().call(MailApi.MAIL);
    }

    @Override
    public void judge(MailApi.MailStatus status, Diagnosis diagnosis) {
        if (status.server() == null) {
            return;
        }
        MailApi.LastMail last = status.lastMail();
        diagnosis.checked(CHECK, "the server " + status.server().host() + (last == null ? ", not tried lately" : ""));
        if (last != null && !last.problem().isEmpty()) {
            diagnosis.add(WARNING, CHECK, "", "the last mail has failed: " + Words.oneLine(last.problem()),
                    "invitations and password resets do not arrive", "mend that, then run 'lazuli mail test ADDRESS'");
        }
        status.warnings().forEach(warning -> diagnosis.add(WARNING, CHECK, "", Words.oneLine(warning),
                "invitations and password resets do not arrive safely", "see 'lazuli mail set --help'"));
    }
}
