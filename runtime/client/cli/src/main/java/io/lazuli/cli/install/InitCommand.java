package io.lazuli.cli.install;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Founds a production cloud whose first node is this machine. */
@Command(name = "init", description = {
    "Founds a cloud for several machines, with TLS and sign-in, and starts its first node on this one.",
    "For root without --data it installs a service. After a failure it can be repeated."})
public final class InitCommand extends NewNodeCommand {

    private static final String FIRST_NODE = "node-1";

    @Option(names = "--domain", paramLabel = "DOMAIN", required = true,
            description = "Below which applications get their names, such as cloud.example.org. It need not be in DNS yet.")
    private String domain;

    @Option(names = "--owner", paramLabel = "USER", defaultValue = "owner",
            description = "The first user, who owns the cloud (default: ${DEFAULT-VALUE}).")
    private String owner;

    @Mixin
    private EdgeOptions edgeOptions;

    private Optional<EdgeRequest> edge;

    @Override
    void run(NodeLayout layout) throws IOException {
        domain = NewCloud.checkedDomain(domain);
        edge = edgeOptions.isAnyGiven() ? Optional.of(edgeOptions.request()) : Optional.empty();
        edge.ifPresent(any -> EdgeService.requireRoot(layout, ""));
        try (SetupDirectory setup = open(layout)) {
            Optional<SetupState> earlier = earlier(layout, setup, origin());
            SetupState state = earlier.isPresent() ? earlier.get() : stage(layout, setup);
            if (state.phase() == SetupState.Phase.COMPLETE) {
                throw occupied(layout, state);
            }
            AdminClient admin = start(layout, setup, state);
            Optional<AuthorityApi.AuthorityKeys> keys = setup.keys(AuthorityApi.AuthorityKeys.class);
            if (keys.isPresent()) {
                progress("giving the cloud its CA");
                await(layout, () -> admin.call(AuthorityApi.HAND_OVER, new AuthorityApi.HandOver(keys.get())));
                setup.deleteKeys();
            }
            String edgeAdvice = setUpEdge(layout, admin);
            Optional<String> link = await(layout, () -> inviteOwner(admin));
            await(layout, () -> admin.call(AccessApi.ADD_GRANT,
                    new AccessApi.AddGrant(new AccessApi.NewGrant("user/" + owner, "owner", Resource.CLOUD.toString()))));
            AuthorityApi.NodeInvited next = await(layout, () -> admin.call(AuthorityApi.INVITE,
                    new AuthorityApi.InviteNode(new AuthorityApi.InvitationTerms(List.of(), ""))));
            tell(layout, new NewCloud(domain, state.node(), edge), edgeAdvice, link, next.token());
            setup.complete(state);
        }
    }

    /** A repetition must ask for the same cloud. */
    private String origin() {
        return domain + edge.map(request -> " " + Sha256.of(request.changes(ConfigFactory.empty()).toString())).orElse("");
    }

    private SetupState stage(NodeLayout layout, SetupDirectory setup) throws IOException {
        NodeSpec node = given.over(given.spec(HostChoice::ofFounder).named(FIRST_NODE));
        checkMachine(layout, node, List.of());
        if (edge.isPresent()) {
            EdgeMachine machine = EdgeMachine.of(node, edge.get().virtualIp());
            machine.check(false);
            machine.checkThatAddressIsFree(address -> false);
        }
        NewCloud.Secrets secrets = new NewCloud(domain, node, edge).secrets(Instant.now(), new SecureRandom());
        setup.saveKeys(secrets.authorities());
        return setup.stage(new SetupState(SetupState.Phase.STAGED, true, origin(), node, List.of()),
                files(layout, node, List.of(), secrets.admission(), secrets.nodeKey()));
    }

    /** The link of an earlier run is replaced. Empty if the owner has used that one. */
    private Optional<String> inviteOwner(AdminClient admin) {
        try {
            return Optional.of(admin.call(UserApi.CREATE_USER,
                    new UserApi.CreateUser(owner, new UserApi.NewUser("", "", List.of(), false, null))).link());
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return Optional.of(admin.call(UserApi.USER, new UserApi.OfName(owner))).filter(user -> user.state().equals("invited"))
                    .map(user -> admin.call(UserApi.RESET_USER, new UserApi.ResetUser(owner, new UserApi.Reset(false, null))))
                    .map(UserApi.Invited::link);
        }
    }

    private void tell(NodeLayout layout, NewCloud cloud, String edgeAdvice, Optional<String> link, String token)
            throws IOException {
        NodeSpec node = cloud.founder();
        Optional<String> virtualIp = edge.flatMap(EdgeRequest::virtualIp).map(InetAddress::getHostAddress);
        String address = virtualIp.orElse(InetAddress.getByName(node.host()).getHostAddress());
        List<String> dnsNames = NewCloud.dnsNames(domain);
        String ports = edge.isPresent() ? edgeAdvice : "For the ports 80 and 443, public certificates and one address for all"
                + " machines, give --standard-ports,\n--acme or --virtual-ip to 'init', or later to 'sudo lazuli expose'.\n";
        String browserCa = layout.cloudFile(NodeLayout.BROWSER_CA).toString();
        String masterKey = layout.cloudFile(MasterKeyFile.NAME).toString();
        String sudo = layout.system() ? "sudo " : "";
        report(describe(layout, node).put("domain", domain).putPOJO("dnsNames", dnsNames).put("browserCa", browserCa)
                .put("masterKey", masterKey).put("console", cloud.consoleUrl()).put("signIn", cloud.signInUrl())
                .put("owner", owner).put("invitation", link.orElse(null)).put("token", token)
                .put("virtualIp", virtualIp.orElse(null)), """
                The cloud %s runs on %s at %s. It keeps one copy of its data until it has three machines.
                %s
                %s
                1. Keep a copy of the master key off this machine. Without it the cloud's secrets cannot be read:
                     %s
                2. Let these DNS names lead to %s:
                     %s
                   Until then, add this line to /etc/hosts where your browser runs:
                     %s
                3. %s this CA into your browser as an authority. It vouches only for the domain and for localhost:
                     %scat %s > lazuli-ca.pem
                4. Set the password of the user '%s' with this link, which works once. Then sign in at %s/
                     %s
                5. Let the cloud back itself up every night, to a folder of a node or to the URL of a container:
                     %slazuli backup /mnt/backups --schedule '0 3 * * *' --node %s --passphrase-file FILE
                6. Let it tell you when something is wrong, by a webhook or, after 'lazuli mail set', by mail:
                     %slazuli alert add ADDRESS

                The line below admits one machine. From a tar.gz, write bin/lazuli there.
                Run this on the next machine within an hour. Keep it secret, because it is worth the whole cloud:
                  %slazuli join %s""".formatted(domain, node.name(), node.host(), advice(), ports, masterKey,
                virtualIp.orElse("this machine, and later to all"), String.join(" ", dnsNames), cloud.hostsLine(address),
                cloud.ordersCertificates() ? "Public certificates follow the DNS names. Until then, import" : "Import",
                sudo, ShellQuoting.quoteIfNeeded(browserCa), owner,
                cloud.consoleUrl(), link.orElse("(the password is set already)"), sudo, node.name(), sudo, sudo, token));
    }
}
