package io.lazuli.network;

import io.lazuli.kernel.AddressRange;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.network.ProjectEgress;
import io.lazuli.service.network.ProjectNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** Provides {@link ProjectEgress}. It needs no router, and reads nothing until it is asked. */
public final class NodeEgress implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("egress");
    }

    @Override
    public void start(ServiceContext node) {
        ReachReader reader = new ReachReader(node);
        node.provide(ProjectEgress.class, (project, host, port) -> resolve(reader.readAll(), project, host, port));
    }

    /** Queries can carry data, so no name is looked up for a project that is offline. */
    static List<InetSocketAddress> resolve(Reach reach, String project, String host, int port) throws IOException {
        ProjectNetwork rules = reach.policy().find(project)
                .orElseThrow(() -> new ProjectEgress.RefusedException("there is no project '" + project + "'"));
        String refused = "project '" + project + "' may not reach " + host + ":" + port + ", because ";
        if (rules.isOffline() && AddressRange.address(host.replaceAll("^\\[(.*)]$", "$1")).isEmpty()) {
            throw new ProjectEgress.RefusedException(refused + "its egress is 'none'");
        }
        List<InetSocketAddress> all =
                Stream.of(InetAddress.getAllByName(host)).map(address -> new InetSocketAddress(address, port)).toList();
        List<InetSocketAddress> allowed = all.stream().filter(one -> reach.refusal(rules, one).isEmpty()).toList();
        if (allowed.isEmpty()) {
            throw new ProjectEgress.RefusedException(refused + all.getFirst().getAddress().getHostAddress() + " "
                    + reach.refusal(rules, all.getFirst()).orElseThrow());
        }
        return allowed;
    }
}
