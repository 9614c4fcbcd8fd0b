package io.lazuli.storage.workflow.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.lazuli.storage.partition.writer.CallRows;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Head;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of a hub's rows. A durable format. Numbers are big-endian, and ids have no NUL.
 *
 * <pre>
 * H                          Header
 * R slot                     the answers of the last calls ({@link CallRows})
 * W                          the date(8) of a restore's last write, while it fills the partition
 * a id NUL task(4)           OpenTask
 * c id                       the custom status, in UTF-8
 * e id NUL number(8)         an incoming Event; the sign bit of the number is flipped
 * f completed(8) id          the code of its Phase: the index of finished workflows
 * h id NUL number(4)         EpisodeRow
 * i id                       Head
 * l due(8) number(8)         the Command of a long timer
 * m due(8) number(8)         the Command of any other mail; due is 0 for at once
 * o id                       the Event that has ended it
 * r id                       OpenEpisode
 * s id NUL task(4)           Step
 * t term(16) created(8) id   nothing: the index of all workflows by each {@link Term}
 * w id                       nothing: the index of open workflows with {@link #hasLongHistory long histories}
 * x phase(1) created(8) id   the code of its Phase: the index of all workflows
 * </pre>
 *
 * <p>{@link EntityKeys} has those of durable entities.
 */
public final class HubRows {

    public static final CallRows CALLS = new CallRows(CallRows.OF_TURNS, (byte) 'R');

    public static final byte TASK = 'a';
    public static final byte FINISHED = 'f';
    public static final byte HEAD = 'i';
    public static final byte LONG_MAIL = 'l';
    public static final byte MAIL = 'm';
    public static final byte OPEN_EPISODE = 'r';
    public static final byte CUSTOM_STATUS = 'c';
    public static final byte EVENT = 'e';
    public static final byte EPISODE = 'h';
    public static final byte END = 'o';
    public static final byte STEP = 's';
    public static final byte TERM = 't';
    public static final byte LONG_HISTORY = 'w';
    public static final byte INDEX = 'x';

    private HubRows() {}

    public static byte[] header() {
        return new byte[] {'H'};
    }

    public static byte[] restoredUntil() {
        return new byte[] {'W'};
    }

    /** Before all keys with this tag. */
    public static byte[] first(byte tag) {
        return new byte[] {tag};
    }

    /** Behind all keys with this tag. */
    public static byte[] end(byte tag) {
        return new byte[] {(byte) (tag + 1)};
    }

    /** The first key behind this one. */
    public static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    public static byte[] head(String id) {
        return of(HEAD, id, 0).array();
    }

    /** Behind the heads of all ids that begin so. No text in UTF-8 has the last byte. */
    public static byte[] headsEnd(String prefix) {
        return of(HEAD, prefix, 1).put((byte) -1).array();
    }

    public static byte[] customStatus(String id) {
        return of(CUSTOM_STATUS, id, 0).array();
    }

    public static byte[] ending(String id) {
        return of(END, id, 0).array();
    }

    public static byte[] openEpisode(String id) {
        return of(OPEN_EPISODE, id, 0).array();
    }

    public static byte[] longHistory(String id) {
        return of(LONG_HISTORY, id, 0).array();
    }

    /** Whether the workflow is open and has reached half of a limit of histories. False for null. */
    public static boolean hasLongHistory(Head head) {
        return head != null && !Phase.of(head).isFinished() && (head.getHistoryEvents() >= WorkflowLimits.MAX_HISTORY_EVENTS / 2
                || head.getHistoryBytes() >= WorkflowLimits.MAX_HISTORY_BYTES / 2);
    }

    public static byte[] task(String id, int taskId) {
        return numbered(TASK, id, taskId);
    }

    /** The id -1 is that of a scheduled start, and comes last. */
    public static byte[] step(String id, int taskId) {
        return numbered(STEP, id, taskId);
    }

    public static byte[] stepsEnd(String id) {
        return of(STEP, id, 1).put((byte) 1).array();
    }

    public static byte[] episode(String id, int row) {
        return numbered(EPISODE, id, row);
    }

    public static byte[] event(String id, long number) {
        return of(EVENT, id, 1 + Long.BYTES).put((byte) 0).putLong(number ^ Long.MIN_VALUE).array();
    }

    public static long numberOfEvent(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES) ^ Long.MIN_VALUE;
    }

    /** Of the key of a task or a step. */
    public static int taskIdOf(byte[] key) {
        return ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
    }

    /** Of a key that has an id. */
    public static String idOf(byte[] key) {
        int from = switch (key[0]) {
            case INDEX -> 2 + Long.BYTES;
            case FINISHED -> 1 + Long.BYTES;
            case TERM -> 1 + Term.BYTES + Long.BYTES;
            default -> 1;
        };
        int to = key.length - switch (key[0]) {
            case TASK, STEP, EPISODE -> 1 + Integer.BYTES;
            case EVENT, EntityKeys.INBOX, EntityKeys.HOLDER_QUEUE, EntityKeys.LOCK_REQUEST -> 1 + Long.BYTES;
            default -> 0;
        };
        return new String(key, from, to - from, UTF_8);
    }

    public static byte[] mail(byte tag, long dueMillis, long number) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES).put(tag).putLong(dueMillis).putLong(number).array();
    }

    /** Of the key of a mail or of an entry of an index. */
    public static long millisOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key[0] == INDEX ? 2 : key[0] == TERM ? 1 + Term.BYTES : 1);
    }

    public static byte[] index(Phase phase, long createdMillis, String id) {
        byte[] text = id.getBytes(UTF_8);
        return ByteBuffer.allocate(2 + Long.BYTES + text.length).put(INDEX).put((byte) phase.code()).putLong(createdMillis)
                .put(text).array();
    }

    public static byte[] term(Term term, long createdMillis, String id) {
        byte[] text = id.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Term.BYTES + Long.BYTES + text.length).put(TERM).putLong(term.high()).putLong(term.low())
                .putLong(createdMillis).put(text).array();
    }

    /** The entries of a workflow in the index of terms. They stay the same for all its life. */
    public static List<byte[]> terms(Head head) {
        return Term.of(head).map(term -> term(term, head.getCreatedMillis(), head.getId())).toList();
    }

    public static byte[] finished(long completedMillis, String id) {
        byte[] text = id.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Long.BYTES + text.length).put(FINISHED).putLong(completedMillis).put(text).array();
    }

    /** @throws IllegalStateException if the row is damaged */
    public static <T> T parse(Parser<T> parser, byte[] value) {
        try {
            return parser.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a row of a hub cannot be read", e);
        }
    }

    private static byte[] numbered(byte tag, String id, int number) {
        return of(tag, id, 1 + Integer.BYTES).put((byte) 0).putInt(number).array();
    }

    static ByteBuffer of(byte tag, String id, int moreBytes) {
        byte[] text = id.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + text.length + moreBytes).put(tag).put(text);
    }
}
