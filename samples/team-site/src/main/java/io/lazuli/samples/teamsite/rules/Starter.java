package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.people.Actor;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/** Turns the changes of the outbox into runs, stops the runs of what was deleted, and resumes those of what is back. */
@Service
final class Starter {

    private static final Logger LOG = LoggerFactory.getLogger(Starter.class);
    private static final int BATCH_SIZE = 100;
    private static final int MAX_OPEN_RUNS = 20_000;
    /** All sites wait while one change waits for a lock. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(15);

    private record Change(long id, long listId, Actor author, Instant happenedAt, String path, ItemEvents.Event event) {

        static Change read(ResultSet row, int number) throws SQLException {
            return new Change(row.getLong("id"), row.getLong("list_id"),
                    new Actor(row.getString("actor_id"), row.getString("actor_name")),
                    row.getTimestamp("happened_at").toInstant(), row.getString("path"),
                    new ItemEvents.Event(row.getLong("item_id"), ItemEvents.Kind.valueOf(row.getString("kind")),
                            Json.textsById(row.getString("before")), Json.textsById(row.getString("after"))));
        }
    }

    private final Db db;
    private final Rules rules;
    private final Runs runs;
    private final Subjects subjects;
    private final Clock clock;

    Starter(Db db, Rules rules, Runs runs, Subjects subjects, Clock clock) {
        this.db = db;
        this.rules = rules;
        this.runs = runs;
        this.subjects = subjects;
        this.clock = clock;
    }

    /**
     * A change leaves the outbox in the transaction that makes its runs. The changes of one item keep their order, and wait while
     * it is deleted or one of them has failed. The lists take turns, so a large upload holds up no other.
     */
    void startRuns() {
        List<Change> changes = db.sql("""
                select * from item_events where id in (
                    select id from item_events e where not (select deleted from items where id = e.item_id)
                        and item_id not in (select item_id from item_events where retry_at > now())
                    order by row_number() over (partition by site_id, list_id order by id), id limit ?)
                order by id""", BATCH_SIZE).query(Change::read).list();
        Set<Long> postponed = new HashSet<>();
        for (Change change : changes) {
            long itemId = change.event().itemId();
            try {
                if (!postponed.contains(itemId) && !db.inTransaction(() -> take(change))) {
                    postponed.add(itemId);
                }
            } catch (RuntimeException e) {
                LOG.warn("The rules for item {} could not be started, and are tried again later", itemId, e);
                postponed.add(itemId);
                db.sql("update item_events set retry_at = now() + ? * interval '1 second' where id = ?",
                        RETRY_PAUSE.toSeconds(), change.id()).update();
            }
        }
    }

    /** Returns false if the item was deleted after the batch was read. Its change then stays, unless its site is deleted. */
    private boolean take(Change change) {
        db.sql("set local lock_timeout = " + LOCK_TIMEOUT.toMillis()).update();
        Optional<Subject> found = subjects.find(change.event().itemId());
        if (found.isEmpty()) {
            db.sql("delete from item_events where id = ? and site_id in (select id from sites where deleted)", change.id())
                    .update();
            return false;
        }
        Subject subject = found.get();
        if (db.sql("delete from item_events where id = ?", change.id()).update() == 1) {
            rules.of(subject.site()).stream().filter(rule -> fires(rule, change, subject))
                    .forEach(rule -> start(rule, change, subject));
        }
        return true;
    }

    private static boolean fires(Rule rule, Change change, Subject subject) {
        Trigger trigger = rule.design().trigger();
        return rule.enabled() && rule.listId() == change.listId() && !change.happenedAt().isBefore(rule.enabledAt())
                && (rule.listId() == ItemEvents.LIBRARY ? trigger.firesForDocument(change.event(), change.path())
                        : subject.list().filter(list -> trigger.firesForRow(list, change.event())).isPresent());
    }

    private void start(Rule rule, Change change, Subject subject) {
        List<Run> earlier = runs.lockOpen(rule, subject.item().id());
        // Programs save a document again and again. Its approver sees that it has changed, and is not asked each time.
        if (rule.listId() == ItemEvents.LIBRARY && earlier.stream().anyMatch(Starter::awaitsFirstAnswer)) {
            return;
        }
        Run run = runs.create(rule, subject, change.event(), change.author());
        earlier.forEach(runs::wake);
        failIfTooMany(run, subject);
    }

    private void failIfTooMany(Run run, Subject subject) {
        if (runs.countOpen(run.siteId()) > MAX_OPEN_RUNS) {
            runs.fail(run, subject, "A site can have " + Formats.count(MAX_OPEN_RUNS) + " open runs.", LocalDate.now(clock));
        }
    }

    private static boolean awaitsFirstAnswer(Run run) {
        return run.verdict() == Verdict.NONE && run.design().all(Action.Ask.class).findAny().isPresent();
    }

    /** The runs of an item that is erased go with it. Their workflows end at their next timer. */
    void stopOrphans() {
        db.transaction(() -> db.sql("""
                select r.* from rule_runs r join items i on i.id = r.item_id join sites s on s.id = r.site_id
                where r.outcome = 'RUNNING' and (i.deleted or s.deleted or r.rule_id is null)
                limit ? for no key update of r skip locked""", BATCH_SIZE).query(Run::read).list()
                .forEach(runs::stopOrphan));
    }

    /** Else an editor could get rid of an approval by deleting and restoring its item. */
    void resumeRestored() {
        db.transaction(() -> db.sql("""
                select r.* from rule_runs r join items i on i.id = r.item_id join sites s on s.id = r.site_id
                where r.orphaned and r.rule_id is not null and not i.deleted and not s.deleted
                limit ? for no key update of r skip locked""", BATCH_SIZE).query(Run::read).list()
                .forEach(run -> subjects.find(run.itemId()).ifPresent(subject -> {
                    runs.resume(run);
                    failIfTooMany(run, subject);
                })));
    }
}
