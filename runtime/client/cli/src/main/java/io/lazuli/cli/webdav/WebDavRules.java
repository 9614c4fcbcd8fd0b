package io.lazuli.cli.webdav;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.identity.IdentityRules;
import io.lazuli.cli.identity.IdentityRules.IssuerFacts;
import io.lazuli.kernel.FormatLevel;

/** What keeps devices from mounting containers. A cloud without device passwords gets no line. */
final class WebDavRules extends ServiceCheck<DeviceApi.WebDav> {

    private static final Check CHECK = new Check("webdav");
    private static final DeviceApi.WebDav UNUSED = new DeviceApi.WebDav("", "", false);

    WebDavRules() {
        super(CHECK, FormatLevel.SYNC);
    }

    /** The identity service answers for the device passwords. */
    @Override
    public Check failsAs() {
        return IdentityRules.CHECK;
    }

    @Override
    public DeviceApi.WebDav gather(CloudProbe cloud) {
        boolean hasIdentities = cloud.factsOf(IssuerFacts.class).filter(IssuerFacts::inUse).isPresent();
        return hasIdentities ? cloud.admin().call(DeviceApi.WEBDAV) : UNUSED;
    }

    @Override
    public void judge(DeviceApi.WebDav facts, Diagnosis diagnosis) {
        if (!facts.inUse()) {
            return;
        }
        diagnosis.checked(CHECK, "the drives at " + facts.url());
        String[] problem = facts.problem().split("; ", 2);
        if (problem.length == 2) {
            diagnosis.add(Finding.Severity.WARNING, CHECK, "", "users have device passwords, but " + problem[0],
                    "no device can mount a container", problem[1]);
        }
    }
}
