package io.lazuli.cli.doctor;

import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.client.Trust;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A command that examines a cloud through its management APIs, through its directories, or both. */
abstract class ExaminingCommand extends CloudCommand {

    @Option(names = "--config", paramLabel = "FILE",
            description = "The configuration of a node of this machine, as for 'lazuli node'; may be repeated.")
    private List<Path> confFiles = new ArrayList<>();

    @Option(names = "--certificate", paramLabel = "FILE|URL",
            description = "A certificate of a proxy to check: a PEM or DER file, or an https address; may be repeated.")
    private List<String> certificates = new ArrayList<>();

    final Examination examination() {
        // Who names a node of this machine does not mean the cloud of a context that is merely the current one.
        boolean local = !confFiles.isEmpty() && options().context().filter(context -> !context.named()).isPresent();
        List<String> endpoints = local ? List.of() : options().endpoints();
        List<Path> files = confFiles.stream().map(file -> file.toAbsolutePath().normalize()).distinct().toList();
        Optional<InstalledNode> installed = options().installed().filter(any -> confFiles.isEmpty())
                .filter(node -> certificates.isEmpty() || node.isOwn()).map(InstalledNode::readable);
        if (files.isEmpty() && (endpoints.isEmpty() || options().givenData().isPresent())) {
            files = NodeSites.confFilesIn(installed.map(InstalledNode::directory).orElse(options().data()));
        }
        if (files.isEmpty() && endpoints.isEmpty() && certificates.isEmpty()) {
            throw new CliException("there is no cloud in " + directory().root()
                    + "; name one with --data, a node with --config, or a management API with --endpoint");
        }
        List<NodeSite> sites = NodeSites.read(files, options().environment());
        Map<String, Optional<String>> tokens = new LinkedHashMap<>();
        Optional<String> ofEndpoints = !endpoints.isEmpty() && usesLogin() ? adminOfCloud().tokenText() : options().token();
        endpoints.forEach(endpoint -> tokens.put(endpoint, ofEndpoints));
        Optional<String> ofLocalNodes = options().givenToken().filter(token -> endpoints.isEmpty());
        // At the port of a node that does not run, another cloud may answer.
        sites.stream().filter(NodeSite::running).forEach(site -> site.adminEndpoint()
                .ifPresent(endpoint -> tokens.putIfAbsent(endpoint,
                        ofLocalNodes.or(site::adminToken).or(options()::givenToken))));
        installed.filter(any -> sites.getFirst().conf().isComplete()).flatMap(node -> answering(node, ofLocalNodes))
                .ifPresent(admin -> {
                    tokens.clear();
                    tokens.put(admin.endpoints().getFirst(), admin.tokenText());
                });
        Trust trust = sites.stream().allMatch(site -> site.conf().config().isPresent()) || installed.isEmpty()
                ? options().trust() : Trust.PUBLIC_ROOTS;
        for (NodeSite site : sites) {
            trust = trust.and(site.ca());
        }
        return new Examination(Contacts.ask(tokens, trust), trust, sites,
                Stream.concat(endpoints.stream().filter(CertificateProbe::isHttps), certificates.stream()).distinct().toList(),
                options().services().stream().flatMap(service -> service.checks().stream()).toList());
    }

    /** The first management API of the node's cloud that answers. Its own may be down, or it may have none. */
    private Optional<AdminClient> answering(InstalledNode node, Optional<String> givenToken) {
        try {
            AdminClient all = node.admin(givenToken.or(node::token));
            return all.endpoints().stream().map(all::onlyAt).filter(ExaminingCommand::answers).findFirst();
        } catch (CliException e) {
            console().note("lazuli: warning: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static boolean answers(AdminClient admin) {
        try {
            admin.call(DiagnosisApi.MEMBERS);
            return true;
        } catch (AdminException | CliException silent) {
            return false;
        }
    }
}
