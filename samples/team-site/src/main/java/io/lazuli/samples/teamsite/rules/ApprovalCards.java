package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.Labels;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** What pages show of approvals. Templates call it as {@code @approvalCards}. */
@Service
public final class ApprovalCards {

    private static final int MAX_SHOWN = 50;

    public record Waiting(String siteName, String title, String url, String ruleName, OffsetDateTime deadline) {}

    /** The content is JSON. */
    public record Stored(long id, String ruleName, String authorName, String approverId, String approverName,
            boolean approverLeft, Verdict verdict, String comment, OffsetDateTime deadline, OffsetDateTime closedAt,
            String content) {}

    public record Difference(String column, String before, String after) {}

    /** @param changed whether the item has changed since the approver was asked, or since the answer if there is one */
    public record Card(Stored approval, boolean changed, List<Difference> differences) {}

    public record OfItem(List<Card> open, List<Card> closed) {}

    private final Db db;
    private final Subjects subjects;
    private final Cells cells;

    ApprovalCards(Db db, Subjects subjects, Cells cells) {
        this.db = db;
        this.subjects = subjects;
        this.cells = cells;
    }

    /** The most urgent first. */
    public List<Waiting> waitingFor(Person person) {
        return db.sql("""
                select s.id, s.slug, s.name, i.kind, i.title, r.item_id, r.design ->> 'name' as rule_name, a.deadline
                from approvals a join rule_runs r on r.id = a.run_id join items i on i.id = r.item_id
                    join sites s on s.id = r.site_id
                where a.approver_id = ? and a.verdict = 'NONE' and a.deadline > now() and not i.deleted
                    and exists (select from members m where m.site_id = s.id and m.member_key = any (?))
                order by a.deadline limit ?""", person.id(), person.memberKeys(), MAX_SHOWN).query((row, number) -> {
                    Site site = new Site(row.getLong("id"), row.getString("slug"), row.getString("name"));
                    return new Waiting(site.name(), row.getString("title"),
                            Item.Kind.valueOf(row.getString("kind")).url(site, row.getLong("item_id")),
                            row.getString("rule_name"), row.getObject("deadline", OffsetDateTime.class));
                }).list();
    }

    /** The newest first. A deleted item shows none. */
    public OfItem of(Item item) {
        List<Stored> all = db.sql("""
                select a.*, r.design ->> 'name' as rule_name, r.author_name, p.name as approver_name,
                    not (p.active and exists (select from members m
                        where m.site_id = r.site_id and m.member_key = any (p.member_keys))) as approver_left
                from approvals a join rule_runs r on r.id = a.run_id join people p on p.id = a.approver_id
                where r.item_id = ? and a.verdict <> 'WITHDRAWN' order by a.verdict = 'NONE' desc, a.id desc limit ?""",
                item.id(), MAX_SHOWN).query(Stored.class).list();
        Optional<Subject> subject = all.isEmpty() ? Optional.empty() : subjects.find(item.id());
        Map<Boolean, List<Card>> cards = subject.stream().flatMap(now -> all.stream().map(approval -> card(approval, now)))
                .collect(Collectors.partitioningBy(card -> card.approval().verdict() == Verdict.NONE));
        return new OfItem(cards.get(true), cards.get(false));
    }

    private Card card(Stored approval, Subject subject) {
        Content then = Json.read(approval.content(), Content.class);
        if (subject.list().isEmpty()) {
            return new Card(approval, !then.version().equals(subject.content().version()), List.of());
        }
        TeamList list = subject.list().get();
        Map<Long, String> now = subject.content().cells();
        List<Column> changed = list.columns().stream()
                .filter(column -> !then.cells().getOrDefault(column.id(), "").equals(now.getOrDefault(column.id(), "")))
                .toList();
        if (approval.verdict() != Verdict.NONE) {
            return new Card(approval, !changed.isEmpty(), List.of());
        }
        Labels labels = cells.labels(list, List.of(then.cells(), now));
        return new Card(approval, !changed.isEmpty(), changed.stream().map(column -> new Difference(column.name(),
                labels.text(column, then.cells().getOrDefault(column.id(), "")),
                labels.text(column, now.getOrDefault(column.id(), "")))).toList());
    }
}
