package io.lazuli.storage.workflow;

/** The limits that users meet. Together they keep the rows of any one command within a batch of the store. */
public final class WorkflowLimits {

    /** Of an input, a result, a signal or a custom status, in UTF-8. */
    public static final int MAX_PAYLOAD_BYTES = 1 << 20;
    /** Of what an event has beside its payload: names, tags, a trace or a failure. */
    public static final int MAX_DETAIL_BYTES = 64 << 10;
    public static final int MAX_ID_BYTES = 200;
    /** Of the name or version of a workflow, an activity or a signal. */
    public static final int MAX_NAME_BYTES = 200;
    public static final int MAX_TAGS_BYTES = 8 << 10;

    /** Of one execution, with its inbox. */
    public static final int MAX_HISTORY_EVENTS = 50_000;
    public static final long MAX_HISTORY_BYTES = 32L << 20;
    /**
     * The workflow of a role that has passed any limit may grow to these, so that it can compensate. Each result that
     * it keeps may be the input of a compensation.
     */
    public static final int MAX_COMPENSATING_EVENTS = 3 * MAX_HISTORY_EVENTS;
    public static final long MAX_COMPENSATING_BYTES = 88L << 20;
    /** Signals are refused beyond these, so that no sender can end a workflow. */
    public static final int MAX_INBOX_EVENTS = 5_000;
    public static final long MAX_INBOX_BYTES = 8L << 20;
    /** Activities, timers and children of one workflow that have no outcome yet. */
    public static final int MAX_OPEN_STEPS = 10_000;
    /** Of the rows that the actions of one episode make. The input of a child and a sent signal are in two rows. */
    public static final int MAX_ANSWER_BYTES = 5 << 20;
    /** Of the rows of an episode with all that its children get to know of their parent, and of the rows of a rewind. */
    public static final int MAX_COMMAND_BYTES = 13 << 19;
    /** The default of gRPC. A hub can set more. */
    public static final int DEFAULT_ITEM_MIB = 4;
    public static final int MAX_ITEM_MIB = 64;
    /** What a work item has beside its events, at most. */
    public static final int ITEM_FRAMING_BYTES = 16 << 10;
    /** Of the events of a work item that any worker takes. */
    public static final int MAX_ITEM_BYTES = (DEFAULT_ITEM_MIB << 20) - ITEM_FRAMING_BYTES;
    /** The times of so many rounds are kept. */
    public static final int MAX_ROUNDS = 10;

    /** Of {@code @name@key}, in UTF-16 units, as in Azure. */
    public static final int MAX_ENTITY_ID_CHARS = 100;
    /** Signals of clients are refused while an entity's inbox has so much. */
    public static final int MAX_ENTITY_INBOX_OPERATIONS = 10_000;
    public static final long MAX_ENTITY_INBOX_BYTES = 32L << 20;
    /** Of all entities of a hub. Beyond them, clients are refused as busy, and other senders are throttled. */
    public static final int MAX_WAITING_OPERATIONS = 1_000_000;
    /** Entities of a hub that have operations for a worker. The same holds beyond them. */
    public static final int MAX_WAITING_ENTITIES = 100_000;
    /** Of one critical section. */
    public static final int MAX_LOCKED_ENTITIES = 256;

    /** Workflows of one hub that have events for a worker. Beyond them, starts and signals are refused as busy. */
    public static final int MAX_OPEN_EPISODES = 100_000;
    /** Activities of one hub. Beyond them, workflows that schedule more have to wait. */
    public static final int MAX_OPEN_TASKS = 100_000;
    public static final int MAX_WORKERS = 1_024;
    public static final int MAX_HUBS_PER_ACCOUNT = 1_000;

    private WorkflowLimits() {}
}
