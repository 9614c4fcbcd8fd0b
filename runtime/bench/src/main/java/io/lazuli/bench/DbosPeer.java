package io.lazuli.bench;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;

/** DBOS Transact with its defaults. It is a library: a workflow runs on its caller's thread, and commits to PostgreSQL. */
public final class DbosPeer implements WorkflowPeer {

    /** DBOS calls workflows through a proxy. */
    public interface Flow {

        int run(int input);
    }

    /** The workflow. */
    public record ThreeSteps(DBOS dbos) implements Flow {

        @Override
        @Workflow
        public int run(int input) {
            return step(step(step(input)));
        }

        private int step(int input) {
            return dbos.runStep(() -> input + 1, "step");
        }
    }

    private final DBOS dbos;
    private final Flow flow;

    DbosPeer(int databasePort) {
        dbos = new DBOS(DBOSConfig.defaults("bench").withDbUser(Postgres.USER).withDbPassword("unused").withAppVersion("1")
                .withDatabaseUrl("jdbc:postgresql://" + GatewayProcess.LOOPBACK + ":" + databasePort + "/postgres"));
        flow = dbos.registerProxy(Flow.class, new ThreeSteps(dbos));
        dbos.launch();
    }

    @Override
    public int threeSteps(int input) {
        return flow.run(input);
    }

    @Override
    public void close() {
        dbos.close();
    }
}
