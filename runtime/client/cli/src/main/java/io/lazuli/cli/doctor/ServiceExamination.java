package io.lazuli.cli.doctor;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.CloudProbe.ProbedNode;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.terminal.CliException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gathers the facts of the services' checks from a cloud that serves. A check that fails does not stop the others. */
final class ServiceExamination implements CloudProbe {

    private final Contacts contacts;
    private final List<Facts.Node> nodes;
    private final long nowMillis;
    private final Map<Check, Facts.OfService<?>> gathered = new LinkedHashMap<>();

    ServiceExamination(Contacts contacts, List<Facts.Node> nodes, long nowMillis) {
        this.contacts = contacts;
        this.nodes = nodes;
        this.nowMillis = nowMillis;
    }

    List<Facts.OfService<?>> gatherAll(List<ServiceCheck<?>> checks) {
        checks.stream().filter(check -> allUnderstand(check.formatLevel())).forEach(this::gather);
        return List.copyOf(gathered.values());
    }

    private <F> void gather(ServiceCheck<F> check) {
        try {
            gathered.put(check.check(), new Facts.OfService<>(check, Optional.of(check.gather(this)), ""));
        } catch (AdminException | CliException failure) {
            gathered.put(check.failsAs(), new Facts.OfService<>(check, Optional.empty(), Contacts.reason(failure)));
        }
    }

    @Override
    public AdminClient admin() {
        return contacts.best();
    }

    @Override
    public <T> T ask(String topic, Class<T> answer) {
        return contacts.ask(nodes.stream().filter(Facts.Node::answered).findFirst().orElseThrow().id(), topic, "", 0, answer);
    }

    @Override
    public <T> Optional<T> askEdge(String topic, Class<T> answer) {
        return nodes.stream().filter(node -> node.answered() && node.member().roles().contains("edge")).findFirst()
                .map(node -> contacts.ask(node.id(), topic, "", 0, answer));
    }

    @Override
    public List<ProbedNode> nodes() {
        return nodes.stream()
                .map(node -> new ProbedNode(node.member().endpoints(), node.member().warnings(), node.measures().settings()))
                .toList();
    }

    @Override
    public boolean allUnderstand(int formatLevel) {
        return Examination.allKnow(nodes, formatLevel);
    }

    @Override
    public long nowMillis() {
        return nowMillis;
    }

    @Override
    public <F> Optional<F> factsOf(Class<F> type) {
        return gathered.values().stream().flatMap(one -> one.facts().stream()).filter(type::isInstance).map(type::cast)
                .findFirst();
    }
}
