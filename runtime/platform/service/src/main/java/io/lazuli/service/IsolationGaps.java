package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.access.IsolationApi.Finding;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.net.tls.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds what lets the code of one project reach beyond it. It goes by this node's settings, in which all nodes must agree.
 *
 * @param nodesOfRoot the compute nodes that run as root
 */
public record IsolationGaps(Config config, Supplier<List<String>> nodesOfRoot) implements Supplier<IsolationApi.Findings> {

    private static final String ADMIN_TOKEN = "lazuli.admin.token";
    private static final String SECURE = "run 'lazuli secure', which restarts the cloud once";

    public static IsolationGaps of(ServiceContext node) {
        return new IsolationGaps(node.config(), new ClusterMembers(node.system())::computeNodesOfRoot);
    }

    /** How this cloud gets TLS between its nodes. */
    public static String tlsRemedy(Config config) {
        return DevelopmentMode.isOn(config) ? SECURE : "set lazuli.tls.nodes = required; see the page \"TLS\" of the manual";
    }

    @Override
    public IsolationApi.Findings get() {
        boolean development = DevelopmentMode.isOn(config);
        List<Finding> gaps = new ArrayList<>();
        if (!config.hasPath(ADMIN_TOKEN) || config.getString(ADMIN_TOKEN).isEmpty()) {
            gaps.add(new Finding(ADMIN_TOKEN + " is not set",
                    "every program on the machine of a node owns the cloud, also a role in a sandbox on the shared network",
                    development ? SECURE : "set it on all edge nodes, and restart them"));
        }
        if (!TlsSettings.isBetweenNodes(config)) {
            gaps.add(new Finding("there is no TLS between the nodes",
                    "every role on the shared network can join as a node, and then owns the cloud",
                    tlsRemedy(config)));
        }
        if (DevelopmentMode.isOpen(config)) {
            gaps.add(new Finding("workflows, copies and webhooks are open to all",
                    "every role can use the workflows of default, and make a node call any address", SECURE));
        }
        if (development && DevelopmentMode.accountKey(config).isEmpty()) {
            gaps.add(new Finding("the key of devstoreaccount1 is public",
                    "every role can read and change the data and workflows of default", SECURE));
        }
        List<String> ofRoot = nodesOfRoot.get();
        if (!ofRoot.isEmpty()) {
            gaps.add(new Finding(String.join(", ", ofRoot) + (ofRoot.size() == 1 ? " runs" : " run") + " as root",
                    "sandboxes guard only against accidents, because their code owns the files of root",
                    "run the nodes as a user of their own"));
        }
        return new IsolationApi.Findings(gaps);
    }
}
