package io.lazuli.cli.identity;

import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.CloudProbe.ProbedNode;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.files.MasterKeyFile;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** What keeps people from signing in, or exposes their passwords. A cloud without users, clients and providers gets no line. */
public final class IdentityRules extends ServiceCheck<IdentityRules.IssuerFacts> {

    public static final Check CHECK = new Check("identities");
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)https?://(127(\\.\\d+){3}|\\[::1]|([^/:]+\\.)?localhost)(:\\d+)?(/.*)?");

    /**
     * @param url of the issuer, as one node reports it
     * @param inUse whether the cloud has a user, a client or a provider
     */
    public record IssuerFacts(String url, boolean inUse, List<IssuerApi.Provider> providers, List<ProbedNode> nodes) {}

    public IdentityRules() {
        super(CHECK, FormatLevel.IDENTITIES);
    }

    @Override
    public IssuerFacts gather(CloudProbe cloud) {
        AdminClient admin = cloud.admin();
        List<IssuerApi.Provider> providers = admin.call(IssuerApi.PROVIDERS).providers();
        boolean inUse = !providers.isEmpty() || !admin.call(IssuerApi.CLIENTS).clients().isEmpty()
                || !admin.call(UserApi.USERS, new UserApi.Search(null, null, 1)).users().isEmpty();
        return new IssuerFacts(admin.call(IssuerApi.ISSUER).url(), inUse, providers, cloud.nodes());
    }

    @Override
    public void judge(IssuerFacts facts, Diagnosis diagnosis) {
        if (!facts.inUse()) {
            return;
        }
        diagnosis.checked(CHECK,
                "the issuer at " + facts.url() + ", " + Words.count(facts.providers().size(), "outside provider"));
        List<ProbedNode> nodes = facts.nodes();
        String key = AgreedSetting.IDENTITY_URL.key();
        if (machines(nodes) > 1 && nodes.stream().anyMatch(node -> "".equals(node.settings().get(key)))) {
            warn(diagnosis, "the cloud runs on several machines, but " + key + " is not set",
                    "there is no one address for signing in that outlives a machine",
                    "set it on all nodes to a name that leads to all edge nodes, and restart them one by one");
        }
        if (facts.url().startsWith("http:") && !LOOPBACK.matcher(facts.url()).matches()) {
            warn(diagnosis, "people and programs sign in by plain HTTP, at " + facts.url(),
                    "whoever listens in gets passwords, secrets and tokens",
                    "set lazuli.tls.identity = required, or name a proxy with HTTPS in " + key);
        }
        if (nodes.stream().flatMap(node -> node.warnings().stream())
                .anyMatch(warning -> warning.contains(MasterKeyFile.WARNING_OF_NONE))) {
            warn(diagnosis, "signing keys, password hashes and TOTP seeds are stored in clear",
                    "whoever gets a copy of a disk can sign in as anybody",
                    "give the cloud a master key, then run 'lazuli issuer roll-keys --revoke'; see 'lazuli key --help'");
        }
        for (IssuerApi.Provider provider : facts.providers()) {
            if (!provider.problem().isEmpty()) {
                warn(diagnosis, "the provider " + provider.name() + " cannot be reached: " + Words.oneLine(provider.problem()),
                        "its users cannot sign in anew", "see that the nodes reach " + Words.oneLine(provider.issuer()));
            }
            if (provider.rechecks() instanceof IssuerApi.Rechecks rechecks && !rechecks.problem().isEmpty()) {
                warn(diagnosis,
                        "rechecks at " + provider.name() + " are " + rechecks.state() + ": " + Words.oneLine(rechecks.problem()),
                        "somebody who is disabled there may keep sessions and drives",
                        rechecks.state().equals("waiting") ? "allow the client refresh tokens there, and sign in with it once"
                                : "see that the provider answers, and that its client secret is still valid");
            }
        }
    }

    /** Nodes on loopback count as one. */
    private static long machines(List<ProbedNode> nodes) {
        return nodes.stream().map(node -> node.endpoints().get("identity")).filter(Objects::nonNull)
                .map(url -> LOOPBACK.matcher(url).matches() ? "" : url.replaceFirst("^https?://(.*):\\d+$", "$1")).distinct()
                .count();
    }

    private static void warn(Diagnosis diagnosis, String problem, String consequence, String remedy) {
        diagnosis.add(WARNING, CHECK, "", problem, consequence, remedy);
    }
}
