package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.inbox.Inbox;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** The runs of rules. Whoever changes a run or its approvals holds the run's lock, so an answer and a deadline take turns. */
@Service
final class Runs {

    static final int MAX_SHOWN = 100;
    static final String DELETED = "Its row, document or rule was deleted.";
    static final String REPLACED = "A later change has started the rule again.";
    /** A workflow that is so late is woken by the {@link Dispatcher}. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final Db db;
    private final Inbox inbox;

    Runs(Db db, Inbox inbox) {
        this.db = db;
        this.inbox = inbox;
    }

    /** The newest first. @param before the id that ends the last page */
    List<Run> recent(Site site, long before) {
        return db.sql("select * from rule_runs where site_id = ? and id < ? order by id desc limit ?",
                site.id(), before, MAX_SHOWN).query(Run::read).list();
    }

    Optional<Run> lock(long siteId, long id) {
        return db.sql("select * from rule_runs where site_id = ? and id = ? for no key update", siteId, id).query(Run::read)
                .optional();
    }

    Optional<Run> lockOpen(String workflowId) {
        return db.sql("select * from rule_runs where workflow_id = ? for no key update", workflowId).query(Run::read).optional()
                .filter(Run::isOpen);
    }

    Run create(Rule rule, Subject subject, ItemEvents.Event event, Actor author) {
        Content now = subject.content();
        return db.sql("""
                insert into rule_runs (site_id, rule_id, item_id, design, event, author_id, author_name, content)
                values (?, (select id from rules where id = ? for key share), ?, ?::jsonb, ?, ?, ?, ?::jsonb) returning *""",
                subject.site().id(), rule.id(), event.itemId(), Json.write(rule.design()), event.kind(), author.id(),
                author.name(), Json.write(new Content(now.title(), now.place(), event.after(), now.version())))
                .query(Run::read).single();
    }

    List<Run> lockOpen(Rule rule, long itemId) {
        return db.sql("select * from rule_runs where rule_id = ? and item_id = ? and outcome = 'RUNNING' for no key update",
                rule.id(), itemId).query(Run::read).list();
    }

    long countOpen(long siteId) {
        return db.sql("select count(*) from rule_runs where site_id = ? and outcome = 'RUNNING'", siteId).query(Long.class)
                .single();
    }

    /** Whether a later change of the item has started the same rule. */
    boolean isReplaced(Run run) {
        return db.sql("select exists (select from rule_runs where item_id = ? and rule_id = ? and id > ?)",
                run.itemId(), run.ruleId(), run.id()).query(Boolean.class).single();
    }

    void note(Run run, String note) {
        db.sql("update rule_runs set notes = notes || ?::text where id = ?", note, run.id()).update();
    }

    void moveOn(Run run) {
        db.sql("update rule_runs set position = position + 1, webhook_body = '', webhook_problem = '' where id = ?", run.id())
                .update();
    }

    void setState(Run run, Verdict verdict, Content content) {
        db.sql("update rule_runs set verdict = ?, content = ?::jsonb where id = ?", verdict, Json.write(content), run.id())
                .update();
    }

    /** Notes a value that the run has set. Its approvals get it too, so that it counts as no change since them. */
    void setCell(Run run, long columnId, String value) {
        setState(run, run.verdict(), run.content().with(columnId, value));
        db.sql("update approvals set content = jsonb_set(content, array['cells', ?::text], to_jsonb(?::text)) where run_id = ?",
                columnId, value, run.id()).update();
    }

    void setWebhook(Run run, String body, String problem) {
        db.sql("update rule_runs set webhook_body = ?, webhook_problem = ? where id = ?", body, problem, run.id()).update();
    }

    /** Has the {@link Dispatcher} tell the workflow at once that there is news. */
    void wake(Run run) {
        db.sql("update rule_runs set wake_at = now(), wakes = 0 where id = ?", run.id()).update();
    }

    /** Notes when the workflow will come back by itself. */
    void expectIn(Run run, Duration time) {
        db.sql("update rule_runs set wake_at = now() + ? * interval '1 second', wakes = 0 where id = ?",
                time.plus(GRACE).toSeconds(), run.id()).update();
    }

    void finish(Run run) {
        end(run, Run.Outcome.DONE);
    }

    /** Ends a run from outside, with the approval that it waits for. */
    void stop(Run run, String reason) {
        note(run, reason);
        end(run, Run.Outcome.STOPPED);
        db.sql("update approvals set verdict = 'WITHDRAWN', closed_at = now() where run_id = ? and verdict = 'NONE' returning id",
                run.id()).query(Long.class).list().forEach(id -> inbox.withdraw(Approval.cause(id)));
        wake(run);
    }

    void stopOrphan(Run run) {
        stop(run, DELETED);
        db.sql("update rule_runs set orphaned = true where id = ?", run.id()).update();
    }

    /** The run goes on with a new workflow. An approval that was withdrawn is asked for anew. */
    void resume(Run run) {
        note(run, "Its row or document was restored.");
        db.sql("delete from approvals where run_id = ? and verdict = 'WITHDRAWN'", run.id()).update();
        db.sql("update rule_runs set outcome = 'RUNNING', orphaned = false, workflow_id = default where id = ?", run.id())
                .update();
        wake(run);
    }

    /** The owners are told of one failure of each rule a day, so a webhook that is down does not flood them. */
    void fail(Run run, Subject subject, String reason, LocalDate today) {
        note(run, reason);
        end(run, Run.Outcome.FAILED);
        tellOwners(subject.site(), "rule-" + run.ruleId() + "-failed-" + today,
                "The rule " + run.quotedName() + " has failed for " + subject.quotedTitle() + ". " + reason,
                subject.site().url() + "/rules/runs");
    }

    void tellOwners(Site site, String cause, String text, String url) {
        db.sql("""
                select id from people p where active and exists (
                    select from members m where m.site_id = ? and m.access = 'OWN' and m.member_key = any (p.member_keys))""",
                site.id()).query(String.class).list().forEach(owner -> inbox.tell(site.id(), owner, cause, text, url));
    }

    private void end(Run run, Run.Outcome outcome) {
        db.sql("update rule_runs set outcome = ?, wake_at = null, webhook_body = '', webhook_problem = '' where id = ?",
                outcome, run.id()).update();
    }
}
