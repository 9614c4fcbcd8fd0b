package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.PartitionOpening;
import io.lazuli.storage.partition.writer.Turns;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A {@link Hub} that has opened. Each request, mail and episode is a step that waits until its workflow or entity is in memory
 * and the open turn has room. Answers and activities leave when their turn is durable.
 */
final class ServingHub implements WorkDispatcher.Writer {

    private static final HubReply TIMED_OUT = new HubReply.Refused(StorageErrorCode.OPERATION_TIMED_OUT, true);
    private static final HubReply NO_ROOM = new HubReply.Rejected(Reason.NO_ROOM, "the disks of the cloud are full");

    private static final int MAX_TURNS_IN_FLIGHT = 2;
    private static final int MAX_TURN_ANSWERS = 2_048;
    /** One more step joins a turn while it has fewer. With the largest step it fits into a batch of the store. */
    private static final int MAX_TURN_BYTES = 512 << 10;
    private static final long MAX_PENDING_BYTES = 48L << 20;
    private static final int MAX_MAIL_IN_DELIVERY = 256;
    /** Mail waits while so many workflows or entities wait for a worker. */
    private static final int MAX_EPISODES_FOR_MAIL = WorkflowLimits.MAX_OPEN_EPISODES * 3 / 2;
    private static final int MAX_BATCHES_FOR_MAIL = WorkflowLimits.MAX_WAITING_ENTITIES * 4;
    private static final int CONFIRM_TICKS = 10;
    private static final int ROLES_TICKS = 10;
    /** Three minutes without a request, a worker or a change. */
    private static final int MAX_IDLE_TICKS = 1_800;

    private final ActorContext<HubCommand> context;
    private final HubLocation location;
    private final PartitionId partition;
    private final Hub.Needs needs;
    private final Runnable passivate;
    private final long epoch;
    private final HubState state;
    private final Calls<HubReply> calls;
    private final Turns<HubReply> turns;
    private final WorkDispatcher dispatcher;
    private final WorkingSet<Workflow> workflows = new WorkingSet<>(this::loadWorkflow);
    private final WorkingSet<HubEntity> entities = new WorkingSet<>(this::loadEntity);
    private final Waiters waiters = new Waiters();
    private final Lookups lookups = new Lookups();
    private HubReader rows;
    private long durableBatch;
    private int pendingRequests;
    private long pendingBytes;
    private long ticks;
    /** From this tick on, the roles of the deployment may be read again. */
    private long rolesTick;
    private int idleTicks;
    private boolean entitiesFirst;
    private boolean stopping;

    ServingHub(ActorContext<HubCommand> context, HubLocation location, Hub.Needs needs, Runnable passivate, Hub.Opened opened) {
        this.context = context;
        this.location = location;
        this.partition = location.partition();
        this.needs = needs;
        this.passivate = passivate;
        this.epoch = opened.claim().epoch();
        this.state = opened.state();
        this.rows = new HubReader(needs.store(), partition, opened.claim().at(), needs.executor());
        this.calls = new Calls<>(new HubAnswers(), HubRows.CALLS, opened.calls(), needs.clock()::nanos);
        this.turns = new Turns<>(MAX_TURNS_IN_FLIGHT, MAX_TURN_ANSWERS, Hub.ENDING, TIMED_OUT, calls);
        this.dispatcher = new WorkDispatcher(this, state, needs.clock());
        state.backlog.reserve(location.name().deployment().isPresent() ? Reserved.ALL : Reserved.NOTHING);
    }

    Behavior<HubCommand> behavior() {
        return Behaviors.receive(HubCommand.class)
                .onMessage(Hub.Result.class, result -> result.epoch() != epoch, ofFormerIncarnation -> Behaviors.same())
                .onMessage(HubRequest.class, this::request)
                .onMessage(Hub.TurnSettled.class, this::turnSettled)
                .onMessage(Hub.ReadEnded.class, read -> afterRead(read.error(), read.take()))
                .onMessage(Hub.Checked.class, checked -> checked.named() ? Behaviors.same() : leave())
                .onMessage(Hub.RolesRead.class, this::rolesRead)
                .onMessageEquals(Hub.Tick.TICK, this::tick)
                .onMessageEquals(HubCommand.Stop.STOP, this::stop)
                .onSignal(PreRestart.class, signal -> ended())
                .onSignal(PostStop.class, signal -> ended())
                .build();
    }

    private Behavior<HubCommand> request(HubRequest request) {
        idleTicks = 0;
        switch (request) {
            case HubRequest.Asked asked -> admit(asked);
            case HubRequest.Sync sync -> sync(sync);
            case HubRequest.Release release ->
                    Optional.ofNullable(state.backlog.leaseOf(release.token()))
                    .ifPresent(release.uncached() ? state.backlog::requeue : lease -> state.backlog.release(lease, true));
            case HubRequest.Leave leave -> state.backlog.leave(leave.session());
        }
        return work();
    }

    private void admit(HubRequest.Asked request) {
        if (calls.isRepeated(request.call(), request.replyTo())) {
            return;
        }
        if (stopping || pendingRequests >= Hub.MAX_PENDING_REQUESTS || pendingBytes >= MAX_PENDING_BYTES) {
            request.replyTo().tell(stopping ? Hub.ENDING : Hub.BUSY);
            return;
        }
        switch (request) {
            case HubRequest.Change change -> change(change, HubRows.parse(Command.parser(), change.command()));
            case HubRequest.Await await -> workflows.add(await.id(), stepOf(await, 0, workflow -> await(await, workflow)));
            case HubRequest.Describe describe ->
                    turns.add(describe.replyTo()::tell, state.backlog.overview(state.header.getPaused()), 0);
            case HubRequest.Inspect inspect -> turns.add(inspect.replyTo()::tell,
                    new HubReply.OpenWork(state.header.getPaused(), state.backlog.workOf(inspect.id())), 0);
            case HubRequest.ListWorkers list ->
                    turns.add(list.replyTo()::tell, new HubReply.Workers(state.backlog.workerViews()), 0);
            case HubRequest.Configure configure -> {
                turns.add(configure.replyTo()::tell, HubReply.CHANGED, 0);
                state.configure(configure.stepTimeoutMillis(), configure.maxItemMib());
            }
            case HubRequest.Resume resume -> {
                turns.add(resume.replyTo()::tell, new HubReply.Done(state.header.getPaused()), 0);
                state.resume(needs.clock().epochMillis());
            }
        }
    }

    /** A full disk refuses new work. It takes the results of what has run, and all that ends or deletes. */
    private void change(HubRequest.Change request, Command command) {
        if ((command.hasStart() || command.hasSignal() || command.hasRewind() || command.getEntity().hasOperation())
                && !hasRoom()) {
            request.replyTo().tell(NO_ROOM);
            return;
        }
        if (command.hasRewind() || command.hasCrashed() || command.hasEntity()) {
            // The sender knows that the cloud has reached the level.
            state.reachRewindLevel();
        }
        Consumer<HubReply> answer = reply -> turns.add(request.call(), request.replyTo(), reply, 0);
        int bytes = request.command().length;
        if (command.hasEntity()) {
            entities.add(command.getId(), stepOf(request, bytes, entity -> answer.accept(apply(entity, command, false))));
            return;
        }
        workflows.add(command.getId(), stepOf(request, bytes, workflow -> {
            if (Lookup.isNeededBy(command)) {
                lookUp(workflow, command, 0, answer, () -> calls.answer(request.call(), request.replyTo(), Hub.ENDING));
            } else {
                answer.accept(apply(workflow, command, false));
            }
        }));
    }

    private void await(HubRequest.Await request, Workflow workflow) {
        if (Waiters.isOver(request, workflow)) {
            endWait(request);
        } else if (waiters.isFull()) {
            request.replyTo().tell(Hub.BUSY);
        } else {
            waiters.add(request);
        }
    }

    private void endWait(HubRequest.Await request) {
        turns.add(reply -> request.replyTo().tell(reply instanceof HubReply.Done ? new HubReply.Over(rows.at().index()) : reply),
                HubReply.CHANGED, 0);
    }

    private void sync(HubRequest.Sync sync) {
        if (!state.backlog.takes(sync.session())) {
            sync.session().tell(
                    new SessionNews.Dismissed(Reason.LIMIT, "a hub has at most " + WorkflowLimits.MAX_WORKERS + " workers"));
            return;
        }
        List<String> obsolete = state.backlog.sync(sync, needs.clock().epochMillis());
        if (!obsolete.isEmpty()) {
            afterTurn(() -> sync.session().tell(new SessionNews.Obsolete(obsolete)));
        }
        if (sync.profile().filters().isEmpty() && ticks >= rolesTick) {
            location.name().deployment().ifPresent(this::readRoles);
        }
    }

    private void readRoles(String deployment) {
        rolesTick = Long.MAX_VALUE;
        context.pipeToSelf(needs.roles().apply(deployment), (roles, error) -> new Hub.RolesRead(epoch, roles, error));
    }

    private Behavior<HubCommand> rolesRead(Hub.RolesRead read) {
        rolesTick = ticks + ROLES_TICKS;
        if (read.error() == null) {
            state.backlog.reserve(new Reserved(false, read.roles()));
        } else {
            context.getLog().debug("the hub {} has not learned the roles: {}", location.name(), read.error().toString());
        }
        return work();
    }

    /** The request counts as pending until the step runs. */
    private <T> WorkingSet.Step<T> stepOf(HubRequest.Asked request, int bytes, Consumer<T> decide) {
        calls.begin(request.call(), request.replyTo());
        pendingRequests++;
        pendingBytes += bytes;
        return new WorkingSet.Step<>() {
            @Override
            public void run(T value) {
                pendingRequests--;
                pendingBytes -= bytes;
                decide.accept(value);
            }

            @Override
            public void refuse() {
                calls.answer(request.call(), request.replyTo(), Hub.ENDING);
            }
        };
    }

    private void loadWorkflow(String id) {
        read(Workflow.read(rows, id), workflow -> workflows.loaded(id, workflow));
    }

    private void loadEntity(String id) {
        read(HubEntity.read(rows, id), entity -> entities.loaded(id, entity));
    }

    private HubReply apply(HubEntity entity, Command command, boolean mailed) {
        return EntityChanges.apply(new EntityTransition(state, entity, needs.clock().epochMillis()), command.getEntity(), mailed);
    }

    private HubReply apply(Workflow workflow, Command command, boolean mailed) {
        return apply(workflow, change -> Commands.apply(change, command, mailed));
    }

    private HubReply apply(Workflow workflow, Lookup.Result decide) {
        HubReply reply = decide.apply(new Transition(state, workflow, needs.clock().epochMillis()));
        waiters.takeOver(workflow).forEach(this::endWait);
        return reply;
    }

    /** @param startsBefore as {@link Lookups#starts} was when the mail was taken */
    private void lookUp(Workflow workflow, Command command, long startsBefore, Consumer<HubReply> answer, Runnable refusal) {
        Lookups.Job job = lookups.add(command, workflow.head, startsBefore);
        workflows.pause(workflow.id, new WorkingSet.Step<>() {
            @Override
            public void run(Workflow paused) {
                lookups.applied(job);
                answer.accept(apply(paused, job.found));
            }

            @Override
            public void refuse() {
                refusal.run();
            }
        });
    }

    private boolean beginLookup() {
        Lookups.Job job = lookups.next();
        if (job != null) {
            boolean indexed = state.header.getIndexed();
            afterTurn(() -> read(Lookup.read(rows, location.name(), job.command, job.head, indexed), found -> {
                job.found = found;
                workflows.resume(job.command.getId());
            }));
        }
        return job != null;
    }

    private Behavior<HubCommand> turnSettled(Hub.TurnSettled settled) {
        if (settled.error() != null) {
            return failed(settled.error(), Optional.of(settled.turn()));
        }
        rows = rows.at(rows.at().later(settled.at()));
        for (Turns.Turn<HubReply> turn : turns.settled(settled.turn())) {
            turn.changes().ifPresent(batch -> durableBatch = batch.number());
            turn.answer();
        }
        workflows.trim(durableBatch);
        entities.trim(durableBatch);
        return work();
    }

    private Behavior<HubCommand> afterRead(Throwable error, Runnable take) {
        if (error != null) {
            return failed(error, Optional.empty());
        }
        if (!stopping) {
            take.run();
        }
        return work();
    }

    private Behavior<HubCommand> tick() {
        state.backlog.tick();
        workflows.tick(durableBatch);
        entities.tick(durableBatch);
        waiters.tick().forEach(waiter -> waiter.replyTo().tell(HubReply.UNCHANGED));
        if (++ticks % CONFIRM_TICKS == 0 && (idleTicks < CONFIRM_TICKS || !waiters.isEmpty())) {
            confirm();
        }
        if (++idleTicks == MAX_IDLE_TICKS) {
            passivate.run();
        }
        return work();
    }

    /** Nobody tells a hub that it was deleted or has a successor. A deletion that was cut off has not even fenced it. */
    private void confirm() {
        if (turns.isEmpty()) {
            afterTurn(() -> { });
        }
        context.pipeToSelf(needs.directory().names(location), (named, error) -> new Hub.Checked(epoch, error != null || named));
    }

    private Behavior<HubCommand> leave() {
        passivate.run();
        return stop();
    }

    private Behavior<HubCommand> stop() {
        stopping = true;
        refuseUndecided();
        return work();
    }

    /** Does whatever can be done now. */
    private Behavior<HubCommand> work() {
        if (needs.store().formatLevel().hasReached(FormatLevel.REWIND)) {
            state.reachRewindLevel();
        }
        do {
            boolean progress = !stopping;
            while (progress && !turns.isFull() && state.batch.bytes() < MAX_TURN_BYTES) {
                progress = runNextStep() || beginLookup()
                        || (!state.header.getPaused() && (deliverMail() || timeOut() || handOut())) || state.terms.addNext();
            }
            if (!stopping) {
                refill(state.mail);
                refill(state.longMail);
                backfill();
            }
        } while (startTurn());
        return stopping && turns.isEmpty() && state.batch.isEmpty() ? Behaviors.stopped() : Behaviors.same();
    }

    /** Workflows and entities take turns, so that neither starves the other. */
    private boolean runNextStep() {
        entitiesFirst = !entitiesFirst;
        return (entitiesFirst && entities.runNext(state::latestBatch)) || workflows.runNext(state::latestBatch)
                || entities.runNext(state::latestBatch);
    }

    private boolean deliverMail() {
        if (state.mail.inDelivery() + state.longMail.inDelivery() >= MAX_MAIL_IN_DELIVERY
                || state.backlog.episodes() >= MAX_EPISODES_FOR_MAIL || state.backlog.batches() >= MAX_BATCHES_FOR_MAIL) {
            return false;
        }
        Mailbox.Mail mail = state.takeMail(needs.clock());
        if (mail == null) {
            return false;
        }
        idleTicks = 0;
        Command command = mail.command();
        if (command.hasEntity()) {
            entities.add(command.getId(), entity -> {
                state.deleteMail(mail.key());
                apply(entity, command, true);
            });
        } else if (Lookup.isNeededBy(command)) {
            long startsBefore = lookups.starts();
            workflows.add(command.getId(),
                    workflow -> lookUp(workflow, command, startsBefore, reply -> state.deleteMail(mail.key()), () -> { }));
        } else {
            long start = command.hasStart() ? lookups.beginStart() : 0;
            workflows.add(command.getId(), workflow -> {
                lookups.endStart(start);
                state.deleteMail(mail.key());
                // A parent hears why its child has not started.
                if (apply(workflow, command, true) instanceof HubReply.Rejected rejected
                        && !(command.hasStart() && command.hasParent())) {
                    context.getLog().info("hub {} drops a message: {}", location.name(), rejected.message());
                }
            });
        }
        return true;
    }

    private boolean timeOut() {
        Work task = state.backlog.takeTimedOut(needs.clock().epochMillis());
        if (task != null) {
            Command failure = Command.newBuilder().setId(task.key.id()).setExecution(task.execution)
                    .setOutcome(Outcomes.timedOut(task.key.taskId(), state.header.getSettings().getStepTimeoutMillis())).build();
            workflows.add(task.key.id(), workflow -> apply(workflow, failure, true));
        }
        return task != null;
    }

    /** It goes on while the disks are full, because a purge of families waits for it. */
    private void backfill() {
        state.terms.beginPage().ifPresent(range -> {
            idleTicks = 0;
            afterTurn(() -> read(rows.page(range), state.terms::read));
        });
    }

    private boolean handOut() {
        Lease lease = state.backlog.hasWorkers() && hasRoom() ? state.backlog.next(needs.clock().epochMillis()) : null;
        if (lease == null) {
            return false;
        }
        if (lease.work.isBatch()) {
            entities.add(lease.work.key.id(), entity -> dispatcher.sendBatch(lease, entity));
        } else if (lease.work.isEpisode()) {
            workflows.add(lease.work.key.id(), workflow -> dispatcher.sendEpisode(lease, workflow));
        } else {
            dispatcher.sendTask(lease);
        }
        return true;
    }

    private void refill(Mailbox mailbox) {
        mailbox.beginRefill().ifPresent(range -> afterTurn(() -> read(rows.page(range), mailbox::refilled)));
    }

    @Override
    public HubReader rows() {
        return rows;
    }

    @Override
    public <T> void read(CompletionStage<T> read, Consumer<T> take) {
        context.pipeToSelf(read, (found, error) -> new Hub.ReadEnded(epoch, () -> take.accept(found), error));
    }

    @Override
    public void afterTurn(Runnable action) {
        turns.add(reply -> {
            if (reply instanceof HubReply.Done) {
                action.run();
            }
        }, HubReply.CHANGED, 0);
    }

    private boolean startTurn() {
        boolean changed = !state.batch.isEmpty();
        if (!turns.mayBegin(changed)) {
            return false;
        }
        Turns.Turn<HubReply> turn = turns.begin(changed ? Optional.of(state.seal()) : Optional.empty());
        CompletionStage<ReadPoint> settling = turn.changes()
                .map(batch -> needs.store().commit(new RowBatch(
                        partition, epoch, batch.ops(), state.takeUsage(location.name().account(), needs.clock().epochMillis()))))
                .orElseGet(() -> needs.store().confirm(partition, epoch));
        context.pipeToSelf(settling, (at, error) -> new Hub.TurnSettled(epoch, turn, at, error));
        return true;
    }

    private boolean hasRoom() {
        return needs.takesGrowth().test(partition.group());
    }

    private Behavior<HubCommand> failed(Throwable error, Optional<Turns.Turn<HubReply>> failing) {
        Throwable cause = Failures.cause(error);
        turns.failed(failing, cause);
        ended();
        return PartitionOpening.stopOrOpenAnew(context, partition, cause);
    }

    private Behavior<HubCommand> ended() {
        turns.abandoned();
        refuseUndecided();
        return Behaviors.same();
    }

    private void refuseUndecided() {
        workflows.refuseAll();
        entities.refuseAll();
        waiters.takeAll().forEach(waiter -> waiter.replyTo().tell(Hub.ENDING));
    }
}
