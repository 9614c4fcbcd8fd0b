package io.lazuli.samples.teamsite.rules;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkflowRef;
import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps a workflow going for each open run. It looks after a run that is new, that has news such as an answer, or whose workflow
 * is overdue. The last heals whatever the hub has lost: a workflow, a timer or a signal.
 */
public final class Dispatcher implements Chore {

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int BATCH_SIZE = 100;
    /** The time until the next look doubles, so a paused hub gets few signals. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final int MAX_DOUBLINGS = 6;

    record Due(String workflowId, boolean open) {}

    private final Db db;
    private final Starter starter;
    private final RoleContext context;

    Dispatcher(Db db, Starter starter, RoleContext context) {
        this.db = db;
        this.starter = starter;
        this.context = context;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        starter.startRuns();
        starter.stopOrphans();
        starter.resumeRestored();
        for (int count = 0; count < BATCH_SIZE; count++) {
            Optional<Due> due = claim();
            if (due.isEmpty()) {
                return;
            }
            if (!wake(context.workflow(RuleFlow.class, due.get().workflowId()), due.get().open())) {
                db.sql("""
                        update rule_runs set workflow_id = default, wake_at = now()
                        where workflow_id = ? and outcome = 'RUNNING'""", due.get().workflowId()).update();
            }
        }
    }

    /** A run that has ended gets one look, since its workflow also ends at its next timer. */
    private Optional<Due> claim() {
        return db.sql("""
                update rule_runs set wakes = least(wakes + 1, ?),
                    wake_at = case when outcome = 'RUNNING' then now() + interval '1 second' * ? * power(2, wakes) end
                where id = (select id from rule_runs where wake_at <= now() order by wake_at limit 1
                    for no key update skip locked)
                returning workflow_id, outcome = 'RUNNING' as open""", MAX_DOUBLINGS, FIRST_PAUSE.toSeconds())
                .query(Due.class).optional();
    }

    /** Starts or signals a workflow. Returns false if it has ended, so that an open run needs one with a new id. */
    static boolean wake(WorkflowRef<Void, Void> workflow, boolean open) {
        if (open && workflow.start(null)) {
            return true;
        }
        boolean alive = workflow.state().filter(state -> !state.status().isFinished()).isPresent();
        if (alive) {
            workflow.signal(RuleFlow.NEWS);
        }
        return alive;
    }
}
