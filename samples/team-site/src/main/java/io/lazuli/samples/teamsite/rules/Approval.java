package io.lazuli.samples.teamsite.rules;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * A question to one person.
 *
 * @param remindAt when the next reminder is due; the deadline if none is left
 */
record Approval(long id, long runId, String approverId, Instant askedAt, Instant remindAt, Instant deadline, Verdict verdict) {

    enum Due { NOTHING, REMINDER, DEADLINE }

    static Approval read(ResultSet row, int number) throws SQLException {
        return new Approval(row.getLong("id"), row.getLong("run_id"), row.getString("approver_id"),
                row.getTimestamp("asked_at").toInstant(), row.getTimestamp("remind_at").toInstant(),
                row.getTimestamp("deadline").toInstant(), Verdict.valueOf(row.getString("verdict")));
    }

    /** Of its notification. */
    static String cause(long id) {
        return "approval-" + id;
    }

    /** The first reminder after now, or else the deadline. So reminders that were missed become one. */
    static Instant nextReminder(Action.Ask ask, Instant askedAt, Instant now) {
        Duration every = ask.reminder().duration();
        Duration deadline = ask.deadline().duration();
        Duration next = every.isZero() ? deadline : every.multipliedBy(Duration.between(askedAt, now).dividedBy(every) + 1);
        return askedAt.plus(next.compareTo(deadline) < 0 ? next : deadline);
    }

    Due due(Instant now) {
        return !now.isBefore(deadline) ? Due.DEADLINE : now.isBefore(remindAt) ? Due.NOTHING : Due.REMINDER;
    }
}
