package io.lazuli.cluster.links;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.links.LinkReport.Contact;
import io.lazuli.cluster.links.LinkReport.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Judges the reports of one round: who runs, and which links are broken. Pure. */
record LinkEvidence(SurveyScope scope, List<LinkReport> reports) {

    private static final String CLUSTER_PORT = "cluster";
    private static final String NO_ANSWER = "messages get no answer";

    /** A node that starts or stops during the round can look like one, so a fault needs to be confirmed. */
    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        for (LinkReport report : reports) {
            for (Contact contact : report.contacts()) {
                witnessesOf(contact.address()).findFirst().ifPresent(witness -> cause(report, contact)
                        .ifPresent(cause -> faults.add(new Fault(report.address(), contact.address(), cause, witness))));
            }
        }
        return faults;
    }

    List<Fault> faultsConfirmedBy(List<Fault> earlier) {
        return faults().stream().filter(fault -> earlier.stream().anyMatch(one -> one.joins(fault.from(), fault.to()))).toList();
    }

    List<Fault> remembered() {
        return reports.stream().flatMap(report -> report.remembered().stream()).toList();
    }

    /** A node that is downed for a broken link closes its ports and starts again. Remembered faults bridge that gap. */
    Links judge(List<Fault> confirmed) {
        Map<String, List<String>> heardBy = new TreeMap<>();
        List<Fault> faults = new ArrayList<>(confirmed);
        Set<String> suspects = new TreeSet<>(scope.suspects());
        confirmed.forEach(fault -> suspects.addAll(List.of(fault.from(), fault.to())));
        for (String suspect : suspects) {
            Set<String> witnesses = new TreeSet<>(witnessesOf(suspect).toList());
            olderLeaderOf(suspect).ifPresent(witnesses::add);
            if (contactsWith(suspect).noneMatch(Contact::answered)) {
                remembered().stream().filter(fault -> fault.from().equals(suspect) || fault.to().equals(suspect))
                        .forEach(fault -> {
                            faults.add(fault);
                            witnesses.add(fault.witness().equals(name(suspect)) ? name(fault.to()) : fault.witness());
                        });
            }
            if (!witnesses.isEmpty()) {
                heardBy.put(name(suspect), List.copyOf(witnesses));
            }
        }
        return new Links(links(faults), heardBy, faults.isEmpty() ? List.of()
                : reports.stream().flatMap(report -> report.ledGroups().stream()).distinct().sorted().toList());
    }

    private Optional<String> cause(LinkReport from, Contact contact) {
        List<String> refusing = refusingPorts(contact);
        List<String> causes = new ArrayList<>();
        if (!contact.silentPorts().isEmpty()) {
            causes.add("no answer at " + ports(contact.silentPorts()));
        }
        if (!refusing.isEmpty()) {
            causes.add("refused at " + ports(refusing));
        }
        // An answer travels on a connection that the peer opens. If it cannot, the fault is on the way back.
        boolean wayBackFails = contact(contact.address(), from.address())
                .filter(back -> !back.openPorts().contains(CLUSTER_PORT)).isPresent();
        if (causes.isEmpty() && !contact.answered() && !wayBackFails
                && contactsWith(contact.address()).anyMatch(Contact::answered)) {
            causes.add(NO_ANSWER);
        }
        return causes.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", causes));
    }

    /** A node opens its ports one after the other. So a refusal counts only if the port is known to be open. */
    private List<String> refusingPorts(Contact contact) {
        return contact.refusingPorts().stream().filter(port -> reportOf(contact.address()).isPresent()
                || contactsWith(contact.address()).anyMatch(other -> other.openPorts().contains(port))).toList();
    }

    private static String ports(List<String> names) {
        return (names.size() == 1 ? "the port " : "the ports ") + String.join(", ", names);
    }

    /** One for each pair of nodes. */
    private List<Links.Broken> links(List<Fault> faults) {
        List<Fault> pairs = new ArrayList<>();
        for (Fault fault : faults.stream()
                .sorted(Comparator.comparing((Fault one) -> name(one.from())).thenComparing(one -> name(one.to()))).toList()) {
            if (pairs.stream().noneMatch(pair -> pair.joins(fault.from(), fault.to()))) {
                pairs.add(fault);
            }
        }
        // A missing answer does not tell on which way it was lost.
        return pairs.stream().map(fault -> link(fault, fault.cause().equals(NO_ANSWER)
                || faults.stream().anyMatch(back -> back.from().equals(fault.to()) && back.to().equals(fault.from())))).toList();
    }

    private Links.Broken link(Fault fault, boolean bothWays) {
        String from = name(fault.from());
        String to = name(fault.to());
        boolean oneWay = contact(fault.to(), fault.from()).filter(back -> back.openPorts().contains(CLUSTER_PORT)).isPresent();
        return new Links.Broken(from, to, bothWays, bothWays
                ? from + " and " + to + " cannot reach each other (" + fault.cause() + ")"
                : from + " cannot reach " + to + " (" + fault.cause() + ")"
                        + (oneWay ? ", though " + to + " can connect to " + from : ""));
    }

    private Stream<String> witnessesOf(String address) {
        return reports.stream().filter(report -> report.contact(address).filter(Contact::heard).isPresent())
                .map(LinkReport::node);
    }

    /** A leader of an older version gives no report, but the store's status tells which followers it hears. */
    private Optional<String> olderLeaderOf(String address) {
        return Optional.ofNullable(scope.leadersByFollower().get(address)).filter(leader -> reportOf(leader).isEmpty())
                .map(this::name);
    }

    private Stream<Contact> contactsWith(String address) {
        return reports.stream().flatMap(report -> report.contact(address).stream());
    }

    private Optional<Contact> contact(String from, String to) {
        return reportOf(from).flatMap(report -> report.contact(to));
    }

    private Optional<LinkReport> reportOf(String address) {
        return reports.stream().filter(report -> report.address().equals(address)).findAny();
    }

    /** Its own word comes first, because a new node may have the address of a lost one. */
    private String name(String address) {
        return reportOf(address).map(LinkReport::node).or(() -> Optional.ofNullable(scope.names().get(address)))
                .or(() -> contactsWith(address).map(Contact::name).filter(name -> !name.isEmpty()).findFirst()).orElse(address);
    }
}
