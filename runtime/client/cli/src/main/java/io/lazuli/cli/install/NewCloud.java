package io.lazuli.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.certificate.RevokedSerials;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names, keys and settings of a cloud that {@code init} founds.
 *
 * @param edge empty unless it serves at the ports 80 and 443
 */
record NewCloud(String domain, NodeSpec founder, Optional<EdgeRequest> edge) {

    private static final String ACCOUNT = "lazuli";
    private static final int ACCOUNT_KEY_BYTES = 64;
    private static final int MAX_NAME_CHARS = 63;

    /** @param admission what the founder gives itself */
    record Secrets(AuthorityApi.AuthorityKeys authorities, JoinApi.Admission admission, PrivateKey nodeKey) {}

    /** People also write it as a URL, or as the wildcard of its names. */
    static String checkedDomain(String text) {
        String domain = HostChoice.checked("--domain", text.strip().replaceAll("(?i)^(https?://)?(\\*?\\.)?|/$", ""));
        if (domain.matches("[0-9.]+")) {
            throw new CliException("--domain must be a DNS name such as cloud.example.org; it need not exist yet");
        }
        return domain;
    }

    String signInUrl() {
        return url("login", PortTable.IDENTITY, edge.isPresent());
    }

    String consoleUrl() {
        return url("console", PortTable.CONSOLE, edge.filter(EdgeRequest::publicConsole).isPresent());
    }

    /** Some DNS servers let a wildcard stand for one label only. */
    static List<String> dnsNames(String domain) {
        return Stream.concat(Stream.of(domain), StandardPorts.STORAGE_LABELS.stream().map(label -> label + "." + domain))
                .map("*."::concat).toList();
    }

    String hostsLine(String address) {
        return address + " login." + domain + " console." + domain + " guestbook." + domain;
    }

    /** The CA of the nodes has no constraints, because later nodes may have any address. So browsers get another. */
    Secrets secrets(Instant now, SecureRandom random) {
        Issuer.Founded ofNodes = Issuer.found(List.of(), now);
        Issuer.Founded ofBrowsers = Issuer.found(List.of(domain), now);
        Identity own = ofNodes.issuer().issueToNode(
                new NodeId(founder.name()), List.of(founder.host()), now.plus(Duration.ofDays(CaDirectory.NODE_LIFE_DAYS)));
        AuthorityApi.AuthorityKeys keys = new AuthorityApi.AuthorityKeys(Pem.of(List.of(ofNodes.root())),
                ofNodes.issuer().identity().pem(), Pem.of(List.of(ofBrowsers.root())), ofBrowsers.issuer().identity().pem());
        return new Secrets(keys, new JoinApi.Admission(founder.name(), Pem.of(own.chain()), keys.root() + keys.browserRoot(),
                RevokedSerials.text(List.of()), keys.browserIssuer(), keys.browserRoot(),
                MasterKeyFile.text(List.of(MasterKey.random(random))), AdminTokenFile.text(AdminTokenFile.generate(random)),
                settings(random)), own.key());
    }

    private String settings(SecureRandom random) {
        byte[] accountKey = new byte[ACCOUNT_KEY_BYTES];
        random.nextBytes(accountKey);
        String name = domain.substring(0, Math.min(domain.length(), MAX_NAME_CHARS)).replaceAll("[^a-z0-9]", "-");
        ObjectNode file = ApiJson.object().put("revision", 0);
        ObjectNode settings = file.putObject("settings").put("lazuli.cloud.name", name.replaceAll("^-+|-+$", ""))
                .put("lazuli.mode", "production").put("lazuli.cloud.domain", domain).put("lazuli.tls.nodes", "required")
                .put("lazuli.tls.clients", "required").put("lazuli.tls.gateway", ordersCertificates() ? "required" : "optional")
                .put("lazuli.identity.url", signInUrl()).put("lazuli.webdav.url", url("webdav", PortTable.WEBDAV, false));
        List<String> origins = List.of(url("console", PortTable.CONSOLE, false));
        settings.putPOJO(EdgeRequest.CONSOLE_ORIGINS, origins);
        edge.ifPresent(request -> request.changes(ConfigFactory.parseMap(
                Map.of("lazuli.cloud.domain", domain, EdgeRequest.CONSOLE_ORIGINS, origins))).forEach(settings::putPOJO));
        settings.putArray("lazuli.accounts").addObject().put("name", ACCOUNT)
                .put("key1", Base64.getEncoder().encodeToString(accountKey));
        return file.toPrettyString() + "\n";
    }

    boolean ordersCertificates() {
        return edge.flatMap(EdgeRequest::contact).isPresent();
    }

    private String url(String label, Port port, boolean atStandardPort) {
        return "https://" + label + "." + domain + (atStandardPort ? "" : ":" + founder.number(port));
    }
}
