package io.lazuli.cli.identity;

import io.lazuli.api.identity.PolicyApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;

/** Finds users whom another address of the issuer has shut out. */
final class PasskeyRules extends ServiceCheck<PolicyApi.Policy> {

    PasskeyRules() {
        super(new Check("passkeys"), FormatLevel.ACCOUNTS);
    }

    @Override
    public Check failsAs() {
        return IdentityRules.CHECK;
    }

    @Override
    public PolicyApi.Policy gather(CloudProbe cloud) {
        return cloud.admin().call(PolicyApi.POLICY);
    }

    @Override
    public void judge(PolicyApi.Policy policy, Diagnosis diagnosis) {
        if (policy.strandedUsers() != null) {
            diagnosis.add(Finding.Severity.WARNING, check(), "",
                    "the passkeys of " + Words.count(policy.strandedUsers(), "user") + " are for another address of the issuer",
                    "they can sign in only with a recovery code",
                    "set lazuli.identity.url back, or run 'lazuli user reset NAME --totp'; 'lazuli user list' shows the hosts");
        }
    }
}
