package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.project.NetworkService;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import java.util.List;
import java.util.Optional;

/** What the API does with the rules of networks. */
public record NetworkRoutes(NetworkService networks) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(NetworkApi.SHOW, (request, call) -> networks.on(call).show(call.project()));
        routes.serve(NetworkApi.EGRESS, (request, call) -> {
            Optional<List<Destination>> egress = NetworkEntries.egress(request.body().entries());
            call.actsOn(Resource.project(request.project()), request.project());
            note(call, "set to", request.body());
            return networks.setEgress(request.project(), egress);
        });
        routes.serve(NetworkApi.OPEN, (request, call) -> {
            List<Destination> destinations = NetworkEntries.opened(request.body().entries());
            call.actsOn(Resource.project(request.project()), request.project());
            note(call, verb(request.remove()), request.body());
            return networks.open(request.project(), destinations, request.remove());
        });
        routes.serve(NetworkApi.CLOSE, (request, call) -> {
            List<Destination> destinations = NetworkEntries.destinations(request.body().entries());
            note(call, verb(request.remove()), request.body());
            return networks.close(destinations, request.remove());
        });
        routes.serve(NetworkApi.PUBLIC_PORTS, (request, call) -> {
            List<PortRange> ranges = NetworkEntries.publicPorts(request.body().entries());
            note(call, "set to", request.body());
            return networks.setPublicPorts(ranges);
        });
        routes.serve(NetworkApi.GRANT_PORTS, (request, call) -> {
            List<PortRange> ranges = NetworkEntries.publicPorts(request.body().entries());
            call.actsOn(Resource.project(request.project()), request.project());
            note(call, "set to", request.body());
            return networks.grantPublicPorts(request.project(), ranges);
        });
        routes.serve(NetworkApi.SHARE, (request, call) -> {
            if (request.with() == null) {
                throw ApiException.invalid("'with' must name the other project");
            }
            call.note(verb(request.remove()) + " project " + request.with());
            return networks.on(call).share(request);
        });
    }

    private static String verb(boolean remove) {
        return remove ? "remove" : "add";
    }

    private static void note(Call call, String verb, NetworkApi.Entries body) {
        call.note(verb + " " + String.join(" ", body.entries()));
    }
}
