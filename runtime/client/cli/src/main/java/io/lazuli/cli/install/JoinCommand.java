package io.lazuli.cli.install;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.JoinToken;
import io.lazuli.net.certificate.KeyProof;
import io.lazuli.net.certificate.PrivateKeys;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes this machine a node of the cloud that has invited it. */
@Command(name = "join", description = {
    "Checks this machine, and starts a node on it that joins the cloud of the token.",
    "For root without --data it installs a service. After a failure it can be repeated with the same token."})
public final class JoinCommand extends NewNodeCommand {

    private static final int MAX_INPUT_BYTES = 1 << 14;
    private static final int COPIES = 3;

    /** Both are in Base64. */
    record MachineKey(String publicKey, String privateKey) {}

    @Parameters(paramLabel = "TOKEN", arity = "0..1",
            description = "Of 'lazuli init' or 'lazuli node invite'. Without it, or with -, it is read from standard input.")
    private String tokenText;

    @Override
    void run(NodeLayout layout) throws IOException {
        JoinToken token = token();
        try (SetupDirectory setup = open(layout)) {
            Optional<SetupState> earlier = earlier(layout, setup, token.pin());
            SetupState state = earlier.isPresent() ? earlier.get() : stage(layout, setup, token);
            AdminClient admin = start(layout, setup, state);
            NodeSpec node = state.node();
            if (state.phase() == SetupState.Phase.STAGED) {
                // A former node of this name may still count as drained.
                await(layout, () -> admin.call(NodeApi.RESUME, new NodeApi.OfNode(node.name())));
            }
            String edgeAdvice = setUpEdge(layout, admin);
            StatusApi.Status status = await(layout, () -> admin.call(StatusApi.STATUS));
            setup.complete(state);
            long storageNodes = status.nodes().stream().filter(one -> one.roles().contains(NodeSpec.STORAGE)).count();
            report(describe(layout, node).put("cloud", status.cloud()), node.name() + " at " + node.host()
                    + (state.phase() == SetupState.Phase.COMPLETE ? " had already joined" : " has joined") + " the cloud "
                    + status.cloud() + ", with the duties " + String.join(", ", node.duties()) + ".\n" + advice() + "\n"
                    + edgeAdvice + (!node.has(NodeSpec.EDGE) ? "" : status.virtualIp() == null
                            ? "Let the cloud's DNS names lead to this machine too.\n"
                            : "It takes the virtual address " + status.virtualIp().address() + " when its holder fails.\n")
                    + (node.has(NodeSpec.COMPUTE) ? "Running instances spread to it after five minutes, or at once with '"
                            + layout.command("rebalance") + "'.\n" : "")
                    + (storageNodes < COPIES ? "The cloud survives the loss of a machine only with three storage nodes. '"
                            + layout.command("node invite") + "' admits the next."
                            : "'" + layout.command("status") + "' shows when the data have all their copies."));
        }
    }

    private JoinToken token() throws IOException {
        String text = tokenText == null ? options().givenToken().orElse("-") : tokenText;
        if (text.equals("-")) {
            Optional<Keyboard> keyboard = Keyboard.find();
            text = keyboard.isPresent() ? keyboard.get().readHidden("Token (it is not shown): ")
                    : TextEncoding.decode(System.in.readNBytes(MAX_INPUT_BYTES));
        }
        try {
            return JoinToken.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CliException(e.getMessage());
        }
    }

    private SetupState stage(NodeLayout layout, SetupDirectory setup, JoinToken token) throws IOException {
        NodeSpec asked = given.spec(() -> HostChoice.towards(token.endpoints()));
        KeyPair keys = keys(setup);
        JoinDialogue cloud = new JoinDialogue(token, keys, this::warn);
        progress("checking this machine at " + asked.host());
        JoinApi.JoinFacts facts = cloud.facts(asked);
        NodeSpec invited = asked.invitedBy(facts);
        if (!given.over(invited).equals(invited)) {
            throw new CliException("the token names the fault domain " + invited.faultDomain() + "; leave out --fault-domain");
        }
        checkMachine(layout, invited, facts.peers());
        if (facts.edge() != null && invited.has(NodeSpec.EDGE)) {
            EdgeService.requireRoot(layout, ", or invite this machine with '--duties storage,compute'");
            EdgeMachine.of(invited, StandardPorts.virtualIp(facts.edge().virtualIp())).check(false);
        }
        cloud.check(invited);
        JoinApi.Admission admission = cloud.admit(invited);
        NodeSpec node = invited.named(admission.node());
        List<String> endpoints = facts.peers().stream().flatMap(peer -> JoinRules.addressOf(peer, PortTable.ADMIN).stream())
                .map(address -> "https://" + address).toList();
        return setup.stage(new SetupState(SetupState.Phase.STAGED, false, token.pin(), node, endpoints),
                files(layout, node, facts.peers(), admission, keys.getPrivate()));
    }

    /** The first request binds the token to this key. So it is durable before. */
    static KeyPair keys(SetupDirectory setup) throws IOException {
        // The keys of an init that has failed have other fields.
        Optional<MachineKey> kept = setup.keys(MachineKey.class).filter(key -> !key.privateKey().isEmpty());
        if (kept.isEmpty()) {
            KeyPair keys = PrivateKeys.generate();
            setup.saveKeys(new MachineKey(
                    KeyProof.text(keys.getPublic()), Base64.getEncoder().encodeToString(keys.getPrivate().getEncoded())));
            return keys;
        }
        try {
            return new KeyPair(KeyProof.parse(kept.get().publicKey()), KeyFactory.getInstance("EC")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(kept.get().privateKey()))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CliException("the key of an earlier try is damaged; run 'lazuli leave', and join with a new token");
        }
    }
}
