package io.lazuli.cli.traffic;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.certs.Entrance;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding.Severity;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.DnsRecords;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.client.HostLookup;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Judges DNS, the standard ports and their certificates as a visitor meets them. It says nothing of a cloud without them. */
final class VisitorRules extends ServiceCheck<Visit> {

    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final String REFUSED = "browsers refuse to connect";

    /** Hosts with the same fault share a finding, which names them after the problem. */
    private record Fault(Severity severity, String problem, String consequence, String remedy) {}

    VisitorRules() {
        super(new Check("visitors"), FormatLevel.STANDARD_PORTS);
    }

    @Override
    public Visit gather(CloudProbe cloud) {
        return new Visitor(HostLookup.SYSTEM, cloud.admin().trust(), StandardPorts.HTTP, StandardPorts.HTTPS, TIMEOUT)
                .visit(cloud.askEdge(Entrance.TOPIC, Entrance.class).orElse(Entrance.NONE), cloud.nowMillis());
    }

    @Override
    public void judge(Visit visit, Diagnosis diagnosis) {
        Entrance entrance = visit.entrance();
        if (entrance.edges().isEmpty()) {
            return;
        }
        List<InetAddress> addresses = visit.called();
        diagnosis.checked(check(), "from this machine: " + Words.count(entrance.hosts().size(), "name")
                + (entrance.unsampled() > 0 ? " of " + (entrance.hosts().size() + entrance.unsampled()) : "") + ", "
                + Words.count(visit.certificates().size(), "certificate") + ", and the ports 80 and 443"
                + (addresses.isEmpty() ? "" : " of " + listed(addresses)));
        entrance.edges().stream().filter(edge -> visit.addressesOf(edge.host()).isEmpty()).forEach(edge ->
                diagnosis.unchecked(edge.node(), "this machine cannot resolve " + edge.host(), check()));
        addresses.stream().filter(visit::leadsToCloud).forEach(address -> judgePorts(visit, address, diagnosis));
        Map<Fault, List<String>> faults = new LinkedHashMap<>();
        for (Entrance.Host host : entrance.hosts()) {
            List.of(ofRecord(visit, host.name()), ofCertificate(visit, host)).forEach(found ->
                    found.ifPresent(fault -> faults.computeIfAbsent(fault, any -> new ArrayList<>()).add(host.name())));
        }
        faults.forEach((fault, hosts) -> diagnosis.add(fault.severity(), check(), "",
                fault.problem() + " for " + String.join(", ", hosts), fault.consequence(), fault.remedy()));
    }

    private void judgePorts(Visit visit, InetAddress address, Diagnosis diagnosis) {
        String closed = visit.knocks().stream().filter(knock -> knock.address().equals(address) && !knock.failure().isEmpty())
                .map(knock -> "port " + (knock.tls() ? StandardPorts.HTTPS : StandardPorts.HTTP) + " (" + knock.failure() + ")")
                .collect(Collectors.joining(" and "));
        if (closed.isEmpty()) {
            return;
        }
        String problem = address.getHostAddress() + " does not serve " + closed;
        String firewall = "; a firewall there must admit port " + visit.entrance().ingressPort()
                + ", to which both are translated, and one before it the ports 80 and 443";
        Optional<String> node = visit.nodeAt(address);
        if (visit.isVirtual(address)) {
            diagnosis.add(FAILURE, check(), "", "the virtual address " + problem, "visitors do not reach the cloud",
                    "see in 'lazuli status' whether a node holds it, and run 'sudo lazuli expose' on each edge machine"
                            + firewall);
        } else if (node.isPresent()) {
            diagnosis.add(WARNING, check(), node.get(), node.get() + " at " + problem,
                    "visitors and challenges of ACME fail whenever they arrive at this node",
                    "run 'sudo lazuli expose' on that machine" + firewall);
        } else {
            diagnosis.add(WARNING, check(), "", problem, "visitors need both ports, and ACME needs port 80",
                    "let the router or load balancer at that address pass both ports to the edge nodes");
        }
    }

    private static Optional<Fault> ofRecord(Visit visit, String host) {
        List<InetAddress> addresses = visit.addressesOf(host);
        List<InetAddress> foreign = visit.called().stream()
                .filter(address -> addresses.contains(address) && !visit.leadsToCloud(address)).toList();
        if (!addresses.isEmpty() && foreign.isEmpty()) {
            return Optional.empty();
        }
        Entrance entrance = visit.entrance();
        String record = DnsRecords.of(host, entrance.domain(),
                entrance.virtualIp().isEmpty() ? visit.doors() : visit.addressesOf(entrance.virtualIp()));
        return Optional.of(new Fault(WARNING,
                addresses.isEmpty() ? "DNS has no address" : "DNS has " + listed(foreign) + ", where this cloud does not answer,",
                "visitors do not find the cloud, and ACME gives no certificate", "make the DNS record " + record
                        + (foreign.isEmpty() ? "" : " and remove the others")
                        + "; behind NAT or a load balancer, take the public address, and pass its ports 80 and 443 on"));
    }

    private static Optional<Fault> ofCertificate(Visit visit, Entrance.Host host) {
        Visit.Shown shown = visit.certificates().get(host.name());
        if (shown == null) {
            return Optional.empty();
        }
        String port = "port 443 of " + shown.address().getHostAddress();
        String remedy = host.ordered() ? "mend DNS and port 80; 'lazuli status' tells why ACME's orders fail"
                : "put a valid one into lazuli.tls.certificates, or turn on ACME with 'sudo lazuli expose --acme MAIL'";
        if (shown.certificate().isEmpty()) {
            return Optional.of(new Fault(FAILURE, port + " ends no handshake (" + shown.failure() + ")", REFUSED, remedy));
        }
        X509Certificate certificate = shown.certificate().get();
        if (host.ordered() && Issuer.isNamedBy(certificate)) {
            return Optional.of(new Fault(WARNING, port + " shows a certificate of the cloud's own CA, and none of ACME,",
                    "browsers that do not trust that CA refuse to connect", remedy));
        }
        if (!Certificates.covers(certificate, host.name())) {
            return Optional.of(new Fault(FAILURE, port + " shows a certificate of another name", REFUSED, remedy));
        }
        if (visit.nowMillis() < certificate.getNotBefore().toInstant().toEpochMilli()
                || visit.nowMillis() > certificate.getNotAfter().toInstant().toEpochMilli()) {
            return Optional.of(new Fault(FAILURE, port + " shows a certificate that is not valid now", REFUSED,
                    remedy + "; check the clock of this machine"));
        }
        return shown.failure().isEmpty() ? Optional.empty()
                : Optional.of(new Fault(NOTE, "this machine does not trust the certificate (" + shown.failure() + ")",
                        REFUSED + " unless they trust its issuer", "give visitors the root of that CA, or use a public one"));
    }

    private static String listed(List<InetAddress> addresses) {
        return addresses.stream().map(InetAddress::getHostAddress).sorted().collect(Collectors.joining(", "));
    }
}
