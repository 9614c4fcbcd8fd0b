package io.lazuli.api.monitor;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** The past of the main figures: a day by the minute, and a month by the hour. */
public final class ChartApi {

    public static final Endpoint<ReadCloudCharts, CloudCharts> OF_CLOUD = Endpoint.get(
            "/charts", Permission.READ, ReadCloudCharts.class, CloudCharts.class, "Shows the past load of the cloud")
            .on(Target.CLOUD);
    public static final Endpoint<ReadDeploymentCharts, DeploymentCharts> OF_DEPLOYMENT = Endpoint.get(
            "/deployments/{name}/charts", Permission.READ, ReadDeploymentCharts.class, DeploymentCharts.class,
            "Shows the past load of a deployment and its roles").on(Target.DEPLOYMENT);

    private ChartApi() {}

    /** How far back a chart goes. */
    public enum ChartRange { HOUR, DAY, MONTH }

    public record ReadCloudCharts(
            @InQuery(value = "How far back; a month has 30 days", fallback = "hour") ChartRange range,
            @InQuery("It divides the range, and is whole hours for a month. Without it: 1, 5 or 60, by the range")
            @Range(min = 1, max = 43_200) Integer stepMinutes) {}

    public record ReadDeploymentCharts(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "How far back; a month has 30 days", fallback = "hour") ChartRange range,
            @InQuery("It divides the range, and is whole hours for a month. Without it: 1, 5 or 60, by the range")
            @Range(min = 1, max = 43_200) Integer stepMinutes) {}

    /**
     * @param toMillis the end of the last step, which may be under way
     * @param deployments all of them together
     * @param storage the requests to blobs, queues and tables
     * @param nodes the nodes' own processes; their memory is the heap in use
     * @param notRecorded why nothing is recorded; null if it is
     */
    public record CloudCharts(long fromMillis, long toMillis, long stepMillis, List<ChartPoint> deployments,
            List<ChartPoint> storage, List<ChartPoint> nodes, @Omittable String notRecorded) {}

    /**
     * @param roles by the names of those that the deployment has now
     * @param notRecorded why nothing is recorded; null if it is
     */
    public record DeploymentCharts(long fromMillis, long toMillis, long stepMillis, List<ChartPoint> total,
            Map<String, List<ChartPoint>> roles, @Omittable String notRecorded) {}

    /**
     * One step. A step of which nothing is known has no point, and a figure that is not known is null. Figures are means over
     * the time that was observed, unless they are named as peaks.
     *
     * @param atMillis the step's start
     * @param errorsPerSecond answers with a status from 500 on
     * @param p50Millis of all requests of the step; null without any
     * @param instances that were Ready
     * @param memoryBytes resident
     * @param queueLength messages, visible or not, in the queues that roles read
     */
    public record ChartPoint(long atMillis, @Omittable Double requestsPerSecond, @Omittable Double errorsPerSecond,
            @Omittable Double p50Millis, @Omittable Double p99Millis, @Omittable Double instances, @Omittable Long peakInstances,
            @Omittable Double cpuMillicores, @Omittable Long memoryBytes, @Omittable Double queueLength,
            @Omittable Long peakQueueLength) {}
}
