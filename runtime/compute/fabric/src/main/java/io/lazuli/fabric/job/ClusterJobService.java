package io.lazuli.fabric.job;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobList;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.LogPage;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.SecretRef;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;

/** Jobs as one node offers them: asks the deployment's {@link JobCoordinator}, and a run's node for its log. Keeps no state. */
public final class ClusterJobService implements JobService {

    private static final int PAGE_BYTES = 256 << 10;

    private final FabricAsking asking;
    private final Duration askTimeout;
    private final IntSupplier formatLevel;
    private final BiFunction<String, JobRequest, CompletionStage<JobReply>> books;

    /** The function asks the coordinator of a deployment once. */
    public ClusterJobService(
            FabricAsking asking, Duration askTimeout, IntSupplier formatLevel,
            BiFunction<String, JobRequest, CompletionStage<JobReply>> books) {
        this.asking = asking;
        this.askTimeout = askTimeout;
        this.formatLevel = formatLevel;
        this.books = books;
    }

    @Override
    public CompletionStage<RunInfo> start(String deployment, String role, String requestId, List<String> arguments) {
        return start(deployment, role, requestId, arguments, Map.of(), 0);
    }

    @Override
    public CompletionStage<RunInfo> start(String deployment, String role, String requestId, List<String> arguments,
            Map<String, SecretRef> secrets, int instance) {
        return ask(deployment, new JobRequest.StartRun(role, requestId, arguments, secrets, instance), JobReply.Found.class)
                .thenApply(JobReply.Found::run);
    }

    @Override
    public CompletionStage<RunInfo> startInteractive(String deployment, String role, String requestId, List<String> command,
            Map<String, SecretRef> secrets, int instance) {
        return ask(deployment, new JobRequest.StartRun(role, requestId, command, secrets, instance, true), JobReply.Found.class)
                .thenApply(JobReply.Found::run);
    }

    @Override
    public CompletionStage<RunLocation> locate(String deployment, String role, int number) {
        return ask(deployment, new JobRequest.FindRun(role, number), JobReply.Found.class).thenApply(
                found -> new RunLocation(found.run(), found.generation(), found.agent().map(agent -> agent.path().address())));
    }

    @Override
    public CompletionStage<RunInfo> stop(String deployment, String role, int number) {
        return ask(deployment, new JobRequest.StopRun(role, number), JobReply.Found.class).thenApply(JobReply.Found::run);
    }

    @Override
    public CompletionStage<JobList> list(String deployment) {
        return formatLevel.getAsInt() < FormatLevel.UPDATES
                ? CompletableFuture.completedStage(new JobList(List.of(), List.of()))
                : ask(deployment, new JobRequest.ListJobs(), JobReply.Listed.class).thenApply(JobReply.Listed::list);
    }

    @Override
    public CompletionStage<RunPage> read(String deployment, String role, int number, long offset) {
        InstanceKey key = new InstanceKey(deployment, role, number);
        return ask(deployment, new JobRequest.FindRun(role, number), JobReply.Found.class).thenCompose(found -> {
            if (found.agent().isEmpty()) {
                return CompletableFuture.completedStage(stored(found, offset));
            }
            CompletionStage<LogPage> read = asking.ask(found.agent().get(),
                    replyTo -> new JobProtocol.ReadRunLog(key, found.generation(), offset, PAGE_BYTES, replyTo), askTimeout);
            // No answer is a failure, and the client asks again: the node may have more than is stored.
            return read.thenApply(log -> log.text().isEmpty()
                    ? stored(found, offset) : page(found.run(), offset, log.text(), log.nextOffset()));
        });
    }

    /** Skips nothing while the run goes on, because its node may answer again. */
    private static RunPage stored(JobReply.Found found, long offset) {
        RunPage page = page(found.run(), offset, found.log().from(offset), Math.max(offset, found.log().endOffset()));
        return page.skipped() && !found.run().result().hasEnded() ? new RunPage(found.run(), "", offset, false) : page;
    }

    private static RunPage page(RunInfo run, long offset, String text, long nextOffset) {
        long gapBytes = nextOffset - text.getBytes(StandardCharsets.UTF_8).length - offset;
        return new RunPage(run, text, nextOffset, gapBytes > InstanceLogs.HEADER_BYTES);
    }

    private <T extends JobReply> CompletionStage<T> ask(String deployment, JobRequest request, Class<T> wanted) {
        return FabricAsking.answering(() -> asking.again(asking.deadlineNanos(), () -> {
            if (formatLevel.getAsInt() < FormatLevel.UPDATES) {
                return CompletableFuture.failedStage(new FabricException(FabricErrorCode.UNAVAILABLE,
                        "not every node of the cloud is known to support jobs; upgrade and start all nodes first"));
            }
            return books.apply(deployment, request).thenApply(reply -> {
                if (reply instanceof JobReply.Refused refused) {
                    throw new FabricException(refused.code(), refused.message());
                }
                return wanted.cast(reply);
            });
        }));
    }
}
