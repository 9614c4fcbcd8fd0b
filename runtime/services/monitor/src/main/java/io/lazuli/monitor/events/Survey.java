package io.lazuli.monitor.events;

import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.monitor.events.Picture.Deployment;
import io.lazuli.monitor.events.Picture.Failure;
import io.lazuli.monitor.events.Picture.Node;
import io.lazuli.monitor.events.Picture.Past;
import io.lazuli.monitor.events.Picture.Presence;
import io.lazuli.monitor.events.Picture.Warning;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What one look at the cloud has found. A part that did not answer is empty, and stays in the picture as it was. Pure.
 *
 * @param pasts of those deployments that were asked this time
 */
record Survey(
        Optional<Members> members, Optional<List<DeploymentInfo>> deployments, Map<String, Past> pasts,
        Optional<List<InstanceInfo>> instances, Optional<Map<String, Long>> accounts) {

    /** An instance that has failed counts as well again when it has been Ready for so long. */
    static final long RECOVERY_MILLIS = 60_000;
    private static final int MAX_NODES = 2_000;
    private static final int MAX_TEXT_CHARS = 500;
    private static final Pattern NUMBER = Pattern.compile("\\b\\d+([.,]\\d+)*\\b");

    /**
     * @param left nodes that have begun to leave in order
     * @param starting whether the cloud may still be coming together, so that what is missing means nothing yet
     */
    record Members(List<NodeStatus> nodes, List<String> problems, Set<String> left, boolean starting) {

        Map<String, Warning> warnings() {
            Map<String, Warning> all = new HashMap<>();
            nodes.forEach(node -> node.warnings()
                    .forEach(text -> all.put(keyOf(node.id(), text), new Warning(node.id(), cut(text)))));
            problems.forEach(text -> all.put(keyOf("", text), new Warning("", cut(text))));
            return all;
        }
    }

    /** A node's warning stays the same one while only its figures change. In a problem, numbers name groups. */
    static String keyOf(String node, String text) {
        return node + "|" + Integer.toHexString((node.isEmpty() ? text : NUMBER.matcher(text).replaceAll("")).hashCode());
    }

    static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT_CHARS
                ? text : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_CHARS - 1)) + "…";
    }

    Set<String> warningKeys() {
        return members.map(seen -> seen.warnings().keySet()).orElse(Set.of());
    }

    /** What the scale rules have decided lately, by deployment, oldest first. */
    Map<String, List<ScaleDecision>> decisions() {
        Map<String, List<ScaleDecision>> all = new HashMap<>();
        deployments.orElse(List.of()).forEach(info -> all.put(info.name(), decisionsOf(info)));
        return all;
    }

    private static List<ScaleDecision> decisionsOf(DeploymentInfo info) {
        return info.roles().stream().flatMap(role -> role.scaling().stream()).flatMap(scaling -> scaling.decisions().stream())
                .sorted(Comparator.comparingLong(ScaleDecision::revision)).toList();
    }

    /** @param lastWarningKeys of the survey before: a warning counts when it is seen twice in a row */
    Picture applyTo(Picture before, Set<String> lastWarningKeys, long nowMillis) {
        Map<String, Node> nodes = members.map(seen -> nodes(before.nodes(), seen)).orElse(before.nodes());
        return new Picture(
                nodes,
                members.filter(seen -> !seen.starting())
                        .map(seen -> warnings(before.warnings(), seen.warnings(), lastWarningKeys, nodes))
                                .orElse(before.warnings()),
                deployments.map(seen -> deployments(before.deployments(), seen)).orElse(before.deployments()),
                instances.map(seen -> failures(before.failures(), seen, nowMillis)).orElse(before.failures()),
                accounts.orElse(before.accounts()));
    }

    private static Map<String, Node> nodes(Map<String, Node> before, Members seen) {
        Map<String, Node> nodes = new HashMap<>();
        Map<String, NodeStatus> listed = new HashMap<>();
        seen.nodes().forEach(node -> listed.put(node.id(), node));
        before.forEach((id, known) -> {
            String state = listed.containsKey(id) ? listed.get(id).state() : "";
            boolean isThere = state.equals("up") || state.equals("joining") || (state.isEmpty() && seen.starting());
            if (known.presence() == Presence.UP && !isThere) {
                boolean left = state.equals("leaving") || seen.left().contains(id);
                nodes.put(id, new Node(left ? Presence.LEFT : Presence.LOST, known.startedAtMillis()));
            } else if (!state.isEmpty() || before.size() < MAX_NODES) {
                nodes.put(id, known);
            }
        });
        seen.nodes().stream().filter(node -> node.state().equals("up") && node.startedAtMillis() != 0)
                .forEach(node -> nodes.put(node.id(), new Node(Presence.UP, node.startedAtMillis())));
        return nodes;
    }

    /** Nobody knows whether the warning of a node that is away still holds. */
    private static Map<String, Warning> warnings(
            Map<String, Warning> before, Map<String, Warning> seen, Set<String> lastKeys, Map<String, Node> nodes) {
        Map<String, Warning> warnings = new HashMap<>(seen);
        warnings.keySet().retainAll(lastKeys);
        before.forEach((key, warning) -> {
            Node node = nodes.get(warning.node());
            if (seen.containsKey(key) || (node != null && node.presence() != Presence.UP)) {
                warnings.put(key, warning);
            }
        });
        return warnings;
    }

    private Map<String, Deployment> deployments(Map<String, Deployment> before, List<DeploymentInfo> seen) {
        Map<String, Deployment> all = new HashMap<>();
        seen.stream().filter(info -> !info.removing()).forEach(info -> {
            Optional<Deployment> known = Optional.ofNullable(before.get(info.name()))
                    .filter(same -> same.createdAtMillis() == info.createdAtMillis());
            Map<String, Integer> counts = new HashMap<>();
            Map<String, Boolean> paused = new HashMap<>();
            info.roles().forEach(role -> {
                counts.put(role.name(), role.instances());
                role.scaling().ifPresent(scaling -> paused.put(role.name(), scaling.mode() == RoleScaling.Mode.PAUSED));
            });
            long lastDecision = decisionsOf(info).stream().mapToLong(ScaleDecision::revision)
                    .reduce(known.map(Deployment::lastDecision).orElse(0L), Math::max);
            all.put(info.name(), new Deployment(info.createdAtMillis(), info.stopped(), counts,
                    pasts.getOrDefault(info.name(), known.map(Deployment::past).orElse(Past.NONE)), paused, info.held(),
                    lastDecision));
        });
        return all;
    }

    /** An instance that crashes again and again is one failure. One that has crashed between two looks is found, too. */
    private static Map<String, Failure> failures(Map<String, Failure> before, List<InstanceInfo> seen, long nowMillis) {
        Map<String, Failure> failures = new HashMap<>();
        for (InstanceInfo instance : seen) {
            String key = instance.key().toString();
            boolean recovered = instance.phase() == InstancePhase.DONE
                    || (instance.phase() == InstancePhase.READY && nowMillis - instance.sinceMillis() >= RECOVERY_MILLIS);
            boolean fails = switch (instance.phase()) {
                case CYCLING, FAILED, UNHEALTHY -> true;
                case STARTING, READY -> !recovered && instance.restartCount() > 0 && !instance.lastError().isEmpty();
                case PENDING, STOPPING, STOPPED, UNREACHABLE, DONE -> false;
            };
            if (before.containsKey(key) && !recovered) {
                failures.put(key, before.get(key));
            } else if (fails) {
                failures.put(key, new Failure(instance.key().deployment(), cut(instance.lastError())));
            }
        }
        return failures;
    }
}
