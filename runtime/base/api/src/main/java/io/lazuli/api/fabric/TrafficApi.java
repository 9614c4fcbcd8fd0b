package io.lazuli.api.fabric;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;

/** Where the visitors of a deployment go. A change is durable when it is answered; {@link Gateways} tells whether it holds. */
public final class TrafficApi {

    public static final Endpoint<OfDeployment, Traffic> SHOW = Endpoint.get(
            "/deployments/{name}/traffic", Permission.READ, OfDeployment.class, Traffic.class,
            "Shows maintenance and the staged share, and compares the live and the staged version").on(Target.DEPLOYMENT);
    public static final Endpoint<Share, Traffic> SET_SHARE = Endpoint.put(
            "/deployments/{name}/traffic", Permission.OPERATE, Share.class, Traffic.class,
            "Gives the staged version a share of the visitors").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Traffic> BEGIN_MAINTENANCE = Endpoint.put(
            "/deployments/{name}/maintenance", Permission.OPERATE, OfDeployment.class, Traffic.class,
            "Answers visitors with the maintenance page").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Traffic> END_MAINTENANCE = Endpoint.delete(
            "/deployments/{name}/maintenance", Permission.OPERATE, OfDeployment.class, Traffic.class,
            "Lets visitors in again").answering(202).on(Target.DEPLOYMENT);

    private TrafficApi() {}

    public record Share(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery("Required. 0 ends the share") @Range(max = 100) Integer stagedPercent,
            @InQuery(value = "Refuses a share unless this version is staged; 0 for any", fallback = "0") @Range
            Integer version) {}

    public record Traffic(
            boolean maintenance, int stagedPercent, int liveVersion, @Nullable Integer stagedVersion, Gateways gateways,
            Comparison recent) {}

    /**
     * How many gateways follow the state, have yet to hear of it, did not answer, or are on unreachable nodes.
     *
     * @param requestsUnderWay of visitors at the live addresses
     */
    public record Gateways(int following, int behind, int silent, int unreachable, long requestsUnderWay) {}

    /** The requests of visitors that have ended within the window, and since the last staging, swap or discard. */
    public record Comparison(int windowSeconds, Side live, Side staged) {}

    /**
     * The times are estimates, and null without requests.
     *
     * @param errors requests with a status from 500 on
     */
    public record Side(
            long requests, long errors, @Nullable Long p50Micros, @Nullable Long p95Micros, @Nullable Long p99Micros) {}
}
