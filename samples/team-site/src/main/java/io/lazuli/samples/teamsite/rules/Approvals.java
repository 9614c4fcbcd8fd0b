package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.inbox.Inbox;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Asks, reminds and takes answers. Call it in a transaction. */
@Service
final class Approvals {

    private static final int MAX_COMMENT_LENGTH = 1_000;
    private static final DateTimeFormatter DEADLINE = DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm O", Locale.US);

    private record Open(Run run, Approval approval, Subject subject) {}

    private final Db db;
    private final Runs runs;
    private final Subjects subjects;
    private final People people;
    private final Inbox inbox;
    private final Activity activity;
    private final Clock clock;

    Approvals(Db db, Runs runs, Subjects subjects, People people, Inbox inbox, Activity activity, Clock clock) {
        this.db = db;
        this.runs = runs;
        this.subjects = subjects;
        this.people = people;
        this.inbox = inbox;
        this.activity = activity;
        this.clock = clock;
    }

    /**
     * Does what is due about the approval at which a locked run stands.
     *
     * @return how long until something is due again; empty if the run has moved on
     * @throws Refusal if there is nobody to ask
     */
    Optional<Duration> pursue(Run run, Action.Ask ask, Subject subject) {
        Instant now = clock.instant();
        Approval approval = db.sql("select * from approvals where run_id = ? and position = ?", run.id(), run.position())
                .query(Approval::read).optional().orElseGet(() -> ask(run, ask, subject, now));
        Open open = new Open(run, approval, subject);
        return switch (approval.due(now)) {
            case NOTHING -> Optional.of(Duration.between(now, approval.remindAt()));
            case REMINDER -> {
                Instant next = Approval.nextReminder(ask, approval.askedAt(), now);
                db.sql("update approvals set remind_at = ? where id = ?", next, approval.id()).update();
                tell(open, approval.approverId(), "Reminder: ");
                yield Optional.of(Duration.between(now, next));
            }
            case DEADLINE -> {
                close(open, Verdict.EXPIRED, "", nameOf(approval) + " did not answer in time about");
                yield Optional.empty();
            }
        };
    }

    private Approval ask(Run run, Action.Ask ask, Subject subject, Instant now) {
        String id = ask.who().personId(subject.content().cells(), run.author().id());
        Person approver = people.ofSite(run.siteId(), id).orElseThrow(() -> Refusal.conflict(
                id.isEmpty() ? "The column of the approver is empty." : "The approver is no longer a member of this site."));
        Approval approval = db.sql("""
                insert into approvals (run_id, position, approver_id, content, asked_at, remind_at, deadline)
                values (?, ?, ?, ?::jsonb, ?, ?, ?) returning *""", run.id(), run.position(), id, Json.write(subject.content()),
                now, Approval.nextReminder(ask, now, now), now.plus(ask.deadline().duration())).query(Approval::read).single();
        runs.note(run, "Asked " + approver.name() + " for approval.");
        tell(new Open(run, approval, subject), id, "");
        return approval;
    }

    /** The new notification takes the place of the last one. The owners get it if the approver has left. */
    private void tell(Open open, String approverId, String lead) {
        String cause = Approval.cause(open.approval().id());
        Subject subject = open.subject();
        inbox.withdraw(cause);
        if (people.ofSite(subject.site().id(), approverId).isPresent()) {
            inbox.tell(subject.site().id(), approverId, cause, lead + subject.quotedTitle() + " waits for your approval until "
                    + DEADLINE.format(open.approval().deadline().atZone(clock.getZone())) + ".", subject.url());
        } else {
            runs.tellOwners(subject.site(), cause, subject.quotedTitle() + " waits for " + nameOf(open.approval())
                    + ", who is no longer a member. You can ask somebody else.", subject.url());
        }
    }

    /**
     * @param shownVersion of the item on the person's page
     * @return the address of the item
     */
    String answer(Membership member, long id, boolean approves, String typedComment, String shownVersion) {
        String comment = Typed.text(typedComment, "A comment", MAX_COMMENT_LENGTH);
        Open open = lock(member.site(), id);
        if (!open.approval().approverId().equals(member.person().id())) {
            throw Refusal.forbidden("Only " + nameOf(open.approval()) + " can answer this.");
        }
        Subject subject = open.subject();
        if (!subject.content().version().equals(shownVersion)) {
            throw Refusal.conflict(subject.quotedTitle() + " has changed since this page was loaded. "
                    + "Load the page again, look at it, and then answer.");
        }
        String verb = approves ? "approved" : "rejected";
        close(open, approves ? Verdict.APPROVED : Verdict.REJECTED, comment, member.person().name() + " " + verb);
        activity.record(member.site().id(), member.actor(), verb, subject.item().title(), subject.url());
        runs.wake(open.run());
        return subject.url();
    }

    /** Gives the question to another member. The deadline stays. Returns the address of the item. */
    String handOver(Membership owner, long id, String typedName) {
        Open open = lock(owner.site(), id);
        List<Person> named = people.named(owner.site().id(), typedName);
        if (named.size() != 1) {
            throw Refusal.invalid("Name one member of this site.").at("who");
        }
        Person approver = named.getFirst();
        db.sql("update approvals set approver_id = ? where id = ?", approver.id(), id).update();
        runs.note(open.run(), owner.person().name() + " asked " + approver.name() + " instead.");
        tell(open, approver.id(), "");
        return open.subject().url();
    }

    private Open lock(Site site, long id) {
        Run run = find(id).flatMap(approval -> runs.lock(site.id(), approval.runId())).orElseThrow(Refusal::notFound);
        Approval approval = find(id).orElseThrow(Refusal::notFound);
        if (approval.verdict() != Verdict.NONE) {
            throw Refusal.conflict("This approval has ended: " + approval.verdict().label().toLowerCase(Locale.ROOT) + ".");
        }
        if (approval.due(clock.instant()) == Approval.Due.DEADLINE) {
            throw Refusal.conflict("The deadline of this approval has passed.");
        }
        if (runs.isReplaced(run)) {
            throw Refusal.conflict("This approval has ended. " + Runs.REPLACED);
        }
        return new Open(run, approval, subjects.hold(run.itemId()).filter(subject -> run.ruleId() != 0)
                .orElseThrow(() -> Refusal.conflict("This approval has ended, because its item or its rule was deleted.")));
    }

    private Optional<Approval> find(long id) {
        return db.sql("select * from approvals where id = ?", id).query(Approval::read).optional();
    }

    /** @param deed the beginning of a sentence that ends with the item */
    private void close(Open open, Verdict verdict, String comment, String deed) {
        Run run = open.run();
        long id = open.approval().id();
        db.sql("update approvals set verdict = ?, comment = ?, content = ?::jsonb, closed_at = now() where id = ?",
                verdict, comment, Json.write(open.subject().content()), id).update();
        String news = deed + " " + open.subject().quotedTitle() + (comment.isEmpty() ? "." : ": " + comment);
        runs.note(run, news);
        runs.setState(run, verdict, open.subject().content());
        runs.moveOn(run);
        inbox.withdraw(Approval.cause(id));
        if (verdict == Verdict.EXPIRED || !run.author().id().equals(open.approval().approverId())) {
            people.ofSite(run.siteId(), run.author().id())
                    .ifPresent(author -> inbox.tell(run.siteId(), author.id(), "answer-" + id, news, open.subject().url()));
        }
    }

    private String nameOf(Approval approval) {
        return people.byId(List.of(approval.approverId())).get(approval.approverId()).name();
    }
}
