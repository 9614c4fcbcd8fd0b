package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.inbox.Inbox;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Tells the person of an open task when it is due, once for each date and person. */
public final class Reminders implements Chore {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** An import of old tasks floods no inbox. The inbox keeps a reminder for longer than this, so none comes twice. */
    private static final int MAX_DAYS_LATE = 30;
    private static final int MAX_PER_ROUND = 500;

    record Due(long id, String title, LocalDate day, String personId, String cause) {}

    private final Db db;
    private final Sites sites;
    private final Customers customers;
    private final Inbox inbox;
    private final Clock clock;

    public Reminders(Db db, Sites sites, Customers customers, Inbox inbox, Clock clock) {
        this.db = db;
        this.sites = sites;
        this.customers = customers;
        this.inbox = inbox;
        this.clock = clock;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        List<LocalDate> days = days(clock);
        List<Long> siteIds =
                db.sql("select site_id from lists where purpose = ? and row_count > 0", Customers.TASKS).query(Long.class).list();
        for (long siteId : siteIds) {
            sites.byId(siteId).flatMap(site -> customers.find(site, Customers.TASKS)).ifPresent(tasks -> remind(tasks, days));
        }
    }

    private void remind(TeamList tasks, List<LocalDate> days) {
        long due = tasks.columnFor(Customers.DUE).orElseThrow().id();
        String person = Long.toString(tasks.columnFor(Customers.PERSON).orElseThrow().id());
        Column status = tasks.columnFor(Column.STATUS).orElseThrow();
        // The index of the cells finds the tasks of these days. The fence keeps the planner from reading the whole list.
        List<Due> found = db.sql("""
                with task as materialized (
                    select r.id, r.list_id, r.deleted, r.cells ->> ? as title, r.cells ->> ? as day, r.cells ->> ? as person_id,
                        r.cells ->> ? as status
                    from list_rows r where r.cells @> any (?::jsonb[]))
                select id, title, day::date, person_id, cause from task, concat('task-', id, '-', day) as cause
                where list_id = ? and not deleted and person_id is not null and status is distinct from ?
                and not exists (select from notifications n where n.cause = cause.cause and n.person_id = task.person_id)
                limit ?""",
                Long.toString(tasks.title().id()), Long.toString(due), person, Long.toString(status.id()),
                days.stream().map(day -> Json.write(Map.of(due, day.toString()))).toArray(String[]::new),
                tasks.id(), Column.DONE, MAX_PER_ROUND).query(Due.class).list();
        db.transaction(() -> found.forEach(task -> inbox.tell(tasks.site().id(), task.personId(), task.cause(),
                "The task “" + task.title() + "” " + (task.day().equals(days.getLast()) ? "is" : "was") + " due on "
                        + Formats.day(task.day()) + ".", Item.Kind.ROW.url(tasks.site(), task.id()))));
    }

    /** The days whose tasks get a reminder now. The last is today. */
    static List<LocalDate> days(Clock clock) {
        LocalDate today = LocalDate.now(clock);
        return today.minusDays(MAX_DAYS_LATE).datesUntil(today.plusDays(1)).toList();
    }
}
