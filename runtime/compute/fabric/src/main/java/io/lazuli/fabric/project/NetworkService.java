package io.lazuli.fabric.project;

import io.lazuli.api.Call;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.ProjectNetwork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the management API does with the rules of networks. A change completes when it holds for running code. */
public interface NetworkService {

    /** @param project the only one that is wanted */
    CompletionStage<NetworkApi.Networks> show(Optional<String> project);

    /** The same service for the caller of a request. */
    NetworkService on(Call call);

    /** @param egress as {@link ProjectNetwork#egress} */
    CompletionStage<NetworkApi.Changed> setEgress(String project, Optional<List<Destination>> egress);

    CompletionStage<NetworkApi.Changed> open(String project, List<Destination> destinations, boolean remove);

    CompletionStage<NetworkApi.Changed> close(List<Destination> destinations, boolean remove);

    /** Replaces the ranges that are open to all projects. */
    CompletionStage<NetworkApi.Changed> setPublicPorts(List<PortRange> ranges);

    /** Replaces the ranges that only this project may publish. */
    CompletionStage<NetworkApi.Changed> grantPublicPorts(String project, List<PortRange> ranges);

    CompletionStage<NetworkApi.Changed> share(NetworkApi.Share request);
}
