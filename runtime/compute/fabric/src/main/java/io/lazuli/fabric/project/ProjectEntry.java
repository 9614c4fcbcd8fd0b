package io.lazuli.fabric.project;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.projects.StorageQuotas;
import io.lazuli.spec.instance.Tenancy;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is stored of one project.
 *
 * <pre>
 *   create ──▶ OPEN ── rm ──▶ CLOSING ── it owns nothing ──▶ REMOVED ── its account is gone ──▶ (absent)
 *                ▲── it owns something ──┘
 * </pre>
 *
 * @param account empty for the default project, whose roles get the account that the nodes' settings name
 * @param removal names the request that is closing it; otherwise empty
 * @param creation names the request that has created it; empty if that is not known
 * @param network whether each of its sandboxes has a network of its own
 * @param rules of that network; they are kept while it is off
 * @param wildcards that are granted to it, such as {@code *.example.org}; sorted
 * @param publicPorts that only it may publish
 */
public record ProjectEntry(
        String name, String account, boolean sandbox, Quotas quotas, long createdAtMillis, Phase phase, String removal,
        String creation, boolean network, ProjectNetwork rules, List<String> wildcards, StorageQuotas storage,
        List<PortRange> publicPorts) {

    /** The default project until somebody changes it. */
    public static final ProjectEntry DEFAULT = open(Resource.DEFAULT_PROJECT, "", false, Quotas.NONE, 0);

    /** Only an open project gets deployments. The names are stored. */
    public enum Phase { OPEN, CLOSING, REMOVED }

    public static ProjectEntry open(String name, String account, boolean sandbox, Quotas quotas, long createdAtMillis) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, Phase.OPEN, "", "", false,
                ProjectNetwork.DEFAULT, List.of(), StorageQuotas.NONE, List.of());
    }

    public Tenancy tenancy() {
        return new Tenancy(name, account, sandbox, network);
    }

    public ProjectEntry createdBy(String request) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, request, network, rules,
                wildcards, storage, publicPorts);
    }

    ProjectEntry in(Phase other, String byRemoval) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, other, byRemoval, creation, network, rules,
                wildcards, storage, publicPorts);
    }

    /** The network ends with the sandbox. */
    public ProjectEntry with(boolean otherSandbox, Quotas otherQuotas) {
        return new ProjectEntry(name, account, otherSandbox, otherQuotas, createdAtMillis, phase, removal, creation,
                network && otherSandbox, rules, wildcards, storage, publicPorts);
    }

    public ProjectEntry withStorage(StorageQuotas other) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, creation, network, rules,
                wildcards, other, publicPorts);
    }

    /** Whether storing it needs the format level {@code SHARES} for its quotas. */
    public boolean hasStorageQuotas() {
        return !storage.equals(StorageQuotas.NONE);
    }

    /** A network brings the sandbox. */
    public ProjectEntry withNetwork(boolean on) {
        return new ProjectEntry(name, account, sandbox || on, quotas, createdAtMillis, phase, removal, creation, on, rules,
                wildcards, storage, publicPorts);
    }

    public ProjectEntry withRules(ProjectNetwork others) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, creation, network, others,
                wildcards, storage, publicPorts);
    }

    /** Storing any needs the format level {@code SHARES}. */
    public ProjectEntry withPublicPorts(List<PortRange> ranges) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, creation, network, rules,
                wildcards, storage, List.copyOf(ranges));
    }

    /** Adds to those that it has. */
    public ProjectEntry granted(List<String> more) {
        return withWildcards(Stream.concat(wildcards.stream(), more.stream()));
    }

    public ProjectEntry revoked(List<String> ended) {
        return withWildcards(wildcards.stream().filter(wildcard -> !ended.contains(wildcard)));
    }

    private ProjectEntry withWildcards(Stream<String> others) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, creation, network, rules,
                others.distinct().sorted().toList(), storage, publicPorts);
    }

    /** Whether storing it needs the format level {@code NETWORKS}. */
    public boolean hasNetworkSettings() {
        return network || !rules.equals(ProjectNetwork.DEFAULT);
    }

    /** @throws FabricException if it shares the network of the nodes */
    public void requireNetwork() {
        if (!network) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED, "project '" + name + "' shares the network of the nodes; "
                    + "an owner of the cloud gives it its own with 'lazuli project set " + name + " --network'");
        }
    }
}
