package io.lazuli.cli.doctor;

import io.lazuli.cli.command.CloudCommand;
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
        if (files.isEmpty() && (endpoints.isEmpty() || options().givenData().isPresent())) {
            files = NodeSites.confFilesIn(options().data());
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
        Trust trust = options().trust();
        for (NodeSite site : sites) {
            trust = trust.and(site.ca());
        }
        return new Examination(Contacts.ask(tokens, trust), trust, sites,
                Stream.concat(endpoints.stream().filter(CertificateProbe::isHttps), certificates.stream()).distinct().toList(),
                options().services().stream().flatMap(service -> service.checks().stream()).toList());
    }
}
