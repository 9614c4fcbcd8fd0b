package io.lazuli.monitor.events;

import io.lazuli.api.Resource;
import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.monitor.events.Picture.Database;
import io.lazuli.monitor.events.Picture.Primary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The databases in the picture, and the events of one of them. Pure. */
record DatabaseEvents(String name, long nowMillis) {

    /** @param starting whether the cloud may still be coming together, so that waiting and falling behind mean nothing yet */
    static Map<String, Database> picture(Map<String, Database> before, List<DatabaseFacts.Database> seen, boolean starting) {
        Map<String, Database> all = new HashMap<>();
        for (DatabaseFacts.Database one : seen) {
            Database known = Optional.ofNullable(before.get(one.name())).filter(same -> same.id().equals(one.id()))
                    .orElseGet(() -> unseen(one.id(), one.project()));
            DatabaseFacts.State state = one.state();
            DatabaseFacts.Archive archive = Optional.ofNullable(one.archive())
                    .filter(told -> !starting || !told.fails())
                    .orElseGet(() -> new DatabaseFacts.Archive(known.archiveFails(), known.failedTest()));
            if (state != null && state.serves()) {
                all.put(one.name(), new Database(one.id(), one.project(),
                        new Primary(state.primary(), state.epoch(), state.failovers()), false, state.readOnly(),
                        archive.fails(), archive.failedTest()));
            } else {
                all.put(one.name(), new Database(one.id(), one.project(), known.primary(),
                        known.waits() || (state != null && state.waits() && !starting), known.readOnly(),
                        archive.fails(), archive.failedTest()));
            }
        }
        return all;
    }

    /** One of the two may be null. */
    List<Event> between(Database was, Database is) {
        if (was != null && is != null && was.id().equals(is.id())) {
            return changes(was, is);
        }
        List<Event> events = new ArrayList<>();
        if (was != null) {
            events.add(event(was, Severity.INFO, "deleted", "was deleted"));
        }
        if (is != null) {
            events.add(event(is, Severity.INFO, "created", "was created"));
            events.addAll(changes(unseen(is.id(), is.project()), is));
        }
        return events;
    }

    private static Database unseen(String id, String project) {
        return new Database(id, project, Primary.NONE, false, false, false, false);
    }

    private List<Event> changes(Database was, Database is) {
        List<Event> events = new ArrayList<>();
        newPrimary(was.primary(), is).ifPresent(events::add);
        if (was.waits() != is.waits()) {
            events.add(is.waits() ? event(is, Severity.ERROR, "waiting", "waits for its copies and does not serve")
                    : event(is, Severity.INFO, "recovered", "serves again"));
        }
        if (was.readOnly() != is.readOnly()) {
            events.add(is.readOnly() ? event(is, Severity.ERROR, "read-only", "is read-only for lack of room")
                    : event(is, Severity.INFO, "writable", "takes writes again"));
        }
        if (was.archiveFails() != is.archiveFails()) {
            events.add(is.archiveFails() ? event(is, Severity.WARNING, "archive-failing", "has an archive that fails")
                    : event(is, Severity.INFO, "archive-recovered", "is archived again"));
        }
        if (was.failedTest() != is.failedTest()) {
            events.add(is.failedTest() ? event(is, Severity.WARNING, "test-failed", "has failed its test restore")
                    : event(is, Severity.INFO, "test-passed", "has passed its test restore"));
        }
        return events;
    }

    private Optional<Event> newPrimary(Primary was, Database database) {
        Primary is = database.primary();
        long failovers = is.failovers() - was.failovers();
        String way = (was.equals(Primary.NONE) ? "" : " from " + was.node()) + " to " + is.node();
        if (failovers > 0) {
            return Optional.of(event(database, Severity.WARNING, "failed-over",
                    "failed over" + (failovers == 1 ? way : " " + failovers + " times, and is now on " + is.node())));
        }
        if (was.equals(Primary.NONE) || was.equals(is)) {
            return Optional.empty();
        }
        return Optional.of(was.node().equals(is.node())
                ? event(database, Severity.INFO, "restarted", "started its primary on " + is.node() + " again")
                : event(database, Severity.INFO, "switched-over", "switched over" + way));
    }

    private Event event(Database database, Severity severity, String action, String what) {
        return new Event(nowMillis, severity, Kind.DATABASE, action, name, "Database " + name + " " + what,
                database.project().equals(Resource.DEFAULT_PROJECT) ? null : database.project());
    }
}
