package io.lazuli.cli.doctor;

import static io.lazuli.cli.doctor.Finding.Severity.WARNING;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.files.MasterKeyFile;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** What keeps people from signing in, or exposes their passwords. A cloud without users, clients and providers gets no line. */
final class IdentityRules {

    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)https?://(127(\\.\\d+){3}|\\[::1]|([^/:]+\\.)?localhost)(:\\d+)?(/.*)?");

    private IdentityRules() {}

    static void judge(Facts.Identities told, List<Facts.Node> nodes, Diagnosis diagnosis) {
        if (!told.silence().isEmpty()) {
            diagnosis.unchecked("", told.silence(), Check.IDENTITIES);
        }
        if (!told.inUse()) {
            return;
        }
        diagnosis.checked(Check.IDENTITIES,
                "the issuer at " + told.url() + ", " + Words.count(told.providers().size(), "outside provider"));
        String key = AgreedSetting.IDENTITY_URL.key();
        if (machines(nodes) > 1 && nodes.stream().anyMatch(node -> "".equals(node.measures().settings().get(key)))) {
            warn(diagnosis, "the cloud runs on several machines, but " + key + " is not set",
                    "there is no one address for signing in that outlives a machine",
                    "set it on all nodes to a name that leads to all edge nodes, and restart them one by one");
        }
        if (told.url().startsWith("http:") && !LOOPBACK.matcher(told.url()).matches()) {
            warn(diagnosis, "people and programs sign in by plain HTTP, at " + told.url(),
                    "whoever listens in gets passwords, secrets and tokens",
                    "set lazuli.tls.identity = required, or name a proxy with HTTPS in " + key);
        }
        if (nodes.stream().flatMap(node -> node.member().warnings().stream())
                .anyMatch(warning -> warning.contains(MasterKeyFile.WARNING_OF_NONE))) {
            warn(diagnosis, "signing keys, password hashes and TOTP seeds are stored in clear",
                    "whoever gets a copy of a disk can sign in as anybody",
                    "give the cloud a master key, then run 'lazuli issuer roll-keys --revoke'; see 'lazuli key --help'");
        }
        for (IssuerApi.Provider provider : told.providers()) {
            if (!provider.problem().isEmpty()) {
                warn(diagnosis, "the provider " + provider.name() + " cannot be reached: " + Words.oneLine(provider.problem()),
                        "its users cannot sign in anew", "see that the nodes reach " + Words.oneLine(provider.issuer()));
            }
        }
        told.webDav().filter(DeviceApi.WebDav::inUse).ifPresent(webDav -> judgeDrives(webDav, diagnosis));
    }

    private static void judgeDrives(DeviceApi.WebDav webDav, Diagnosis diagnosis) {
        diagnosis.checked(Check.WEBDAV, "the drives at " + webDav.url());
        String[] problem = webDav.problem().split("; ", 2);
        if (problem.length == 2) {
            diagnosis.add(WARNING, Check.WEBDAV, "", "users have device passwords, but " + problem[0],
                    "no device can mount a container", problem[1]);
        }
    }

    /** Nodes on loopback count as one. */
    private static long machines(List<Facts.Node> nodes) {
        return nodes.stream().map(node -> node.member().endpoints().get("identity")).filter(Objects::nonNull)
                .map(url -> LOOPBACK.matcher(url).matches() ? "" : url.replaceFirst("^https?://(.*):\\d+$", "$1")).distinct()
                .count();
    }

    private static void warn(Diagnosis diagnosis, String problem, String consequence, String remedy) {
        diagnosis.add(WARNING, Check.IDENTITIES, "", problem, consequence, remedy);
    }
}
