package io.lazuli.bench;

import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Temporal's development server with a file for its SQLite, and a worker with the SDK's defaults. */
public final class TemporalPeer implements WorkflowPeer {

    private static final String QUEUE = "bench";

    /** Temporal calls workflows through a proxy. */
    @WorkflowInterface
    public interface Flow {

        @WorkflowMethod
        int run(int input);
    }

    /** The activity. */
    @ActivityInterface
    public interface Steps {

        int step(int input);
    }

    /** The workflow. */
    public static final class ThreeSteps implements Flow {

        private final Steps steps = Workflow.newActivityStub(Steps.class,
                ActivityOptions.newBuilder().setStartToCloseTimeout(Duration.ofMinutes(1)).build());

        @Override
        public int run(int input) {
            return steps.step(steps.step(steps.step(input)));
        }
    }

    private final WorkflowServiceStubs service;
    private final WorkflowClient client;
    private final WorkerFactory workers;

    TemporalPeer(Path program, Servers servers) throws IOException, InterruptedException {
        int port = Servers.freePort();
        servers.start("temporal", port, List.of(program.toString(), "server", "start-dev", "--headless",
                "--ip=" + GatewayProcess.LOOPBACK, "--port=" + port, "--db-filename=temporal.db",
                "--dynamic-config-value=frontend.enableServerVersionCheck=false"));
        service = WorkflowServiceStubs.newConnectedServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(GatewayProcess.LOOPBACK + ":" + port).build(),
                Duration.ofMinutes(1));
        client = WorkflowClient.newInstance(service);
        workers = WorkerFactory.newInstance(client);
        Worker worker = workers.newWorker(QUEUE);
        worker.registerWorkflowImplementationTypes(ThreeSteps.class);
        worker.registerActivitiesImplementations((Steps) input -> input + 1);
        workers.start();
    }

    @Override
    public int threeSteps(int input) {
        return client.newWorkflowStub(Flow.class, WorkflowOptions.newBuilder().setTaskQueue(QUEUE).build()).run(input);
    }

    @Override
    public void close() {
        workers.shutdownNow();
        service.shutdownNow();
    }
}
