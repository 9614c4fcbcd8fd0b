package io.lazuli.monitor.events;

import static io.lazuli.monitor.events.EventLog.Severity.ERROR;
import static io.lazuli.monitor.events.EventLog.Severity.INFO;
import static io.lazuli.monitor.events.EventLog.Severity.WARNING;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.monitor.events.Picture.Deployment;
import io.lazuli.monitor.events.Picture.Failure;
import io.lazuli.monitor.events.Picture.Node;
import io.lazuli.monitor.events.Picture.Past;
import io.lazuli.monitor.events.Picture.Presence;
import io.lazuli.monitor.events.Picture.Version;
import io.lazuli.monitor.events.Picture.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The events that lead from one picture to the next. Pure. */
final class Changes {

    /** Of one step. The gravest are kept, and one more event counts the others. */
    static final int MAX_EVENTS = 100;

    /** Of the two values one may be null. */
    private interface Difference<T> {
        void tell(String key, T before, T after);
    }

    private final List<Event> events = new ArrayList<>();
    private final Picture before;
    private final Picture after;
    private final Map<String, List<ScaleDecision>> decisions;
    private final long nowMillis;
    /** The roles with a scale rule, as {@code NAME/ROLE}, whose failures have been compared. */
    private final Set<String> comparedRoles = new HashSet<>();

    private Changes(Picture before, Picture after, Map<String, List<ScaleDecision>> decisions, long nowMillis) {
        this.before = before;
        this.after = after;
        this.decisions = decisions;
        this.nowMillis = nowMillis;
    }

    /**
     * Oldest first. An event has its own time where the cloud keeps one, otherwise the present.
     *
     * @param decisions of the survey that has led to {@code after}
     */
    static List<Event> between(Picture before, Picture after, Map<String, List<ScaleDecision>> decisions, long nowMillis) {
        Changes changes = new Changes(before, after, decisions, nowMillis);
        compare(before.nodes(), after.nodes(), changes::node);
        compare(before.warnings(), after.warnings(), changes::warning);
        compare(before.accounts(), after.accounts(), changes::account);
        compare(before.deployments(), after.deployments(), changes::deployment);
        compare(before.failures(), after.failures(), changes::instance);
        compare(before.projects(), after.projects(), changes::project);
        compare(before.volumes(), after.volumes(), changes::volume);
        compare(before.databases(), after.databases(),
                (name, was, is) -> changes.events.addAll(new DatabaseEvents(name, nowMillis).between(was, is)));
        return changes.bounded();
    }

    private static <T> void compare(Map<String, T> before, Map<String, T> after, Difference<T> difference) {
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.stream().filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .forEach(key -> difference.tell(key, before.get(key), after.get(key)));
    }

    private List<Event> bounded() {
        if (events.size() > MAX_EVENTS) {
            int omitted = events.size() - MAX_EVENTS;
            events.sort(Comparator.comparing(Event::severity).thenComparing(Event::atMillis));
            events.subList(0, omitted).clear();
            add(INFO, Kind.LOG, "omitted", "", "Too much happened at once. Events that were left out: " + omitted);
        }
        events.sort(Comparator.comparing(Event::atMillis));
        return events;
    }

    private void node(String id, Node was, Node is) {
        if (is == null) {
            return;
        }
        if (is.presence() == Presence.LOST) {
            add(ERROR, Kind.NODE, "lost", id, "Node " + id + " was lost: it stopped answering");
        } else if (is.presence() == Presence.LEFT) {
            add(INFO, Kind.NODE, "left", id, "Node " + id + " was shut down");
        } else if (was == null) {
            addAt(is.startedAtMillis(), INFO, Kind.NODE, "joined", id, "Node " + id + " joined the cloud");
        } else if (was.startedAtMillis() != is.startedAtMillis()) {
            add(INFO, Kind.NODE, "restarted", id, "Node " + id + " started again");
        } else {
            add(INFO, Kind.NODE, "returned", id, "Node " + id + " answers again");
        }
    }

    private void warning(String key, Warning was, Warning is) {
        if (was == null) {
            add(WARNING, Kind.WARNING, "raised", is.node(), is.text());
        } else if (is == null) {
            add(INFO, Kind.WARNING, "cleared", was.node(), "No longer so: " + was.text());
        }
    }

    private void account(String name, Long was, Long is) {
        if (was != null) {
            addEnd(is == null ? nowMillis : is, Kind.ACCOUNT, "deleted", name, "Account " + name + " was deleted");
        }
        if (is != null) {
            addAt(is, INFO, Kind.ACCOUNT, "created", name, "Account " + name + " was created");
        }
    }

    private void deployment(String name, Deployment was, Deployment is) {
        String it = "Deployment " + name;
        boolean same = was != null && is != null && was.createdAtMillis() == is.createdAtMillis();
        if (was != null && !same) {
            addEnd(is == null ? nowMillis : is.createdAtMillis(), Kind.DEPLOYMENT, "removed", name, it + " was removed");
        }
        if (is == null) {
            return;
        }
        if (!same) {
            addAt(is.createdAtMillis(), INFO, Kind.DEPLOYMENT, "created", name, it + " was created");
        }
        Deployment earlier = same ? was : new Deployment(is.createdAtMillis(), is.stopped(), Map.of(), Past.NONE);
        ScaleEvents.between(name, earlier, is, decisions.getOrDefault(name, List.of()), nowMillis)
                .forEach(event -> addIn(after, event));
        past(name, earlier.past(), is.past());
    }

    /** Of the versions of a deployment that is seen for the first time, only the newest is news. */
    private void past(String name, Past was, Past is) {
        is.versions().stream().filter(version -> !was.versions().contains(version))
                .filter(version -> !was.versions().isEmpty() || version.equals(is.versions().getLast()))
                .filter(version -> version.number() > 1 || version.outcome() == Outcome.FAILED)
                .forEach(version -> version(name, version));
        is.failedRuns().stream().filter(run -> !was.failedRuns().contains(run)).forEach(run -> addAt(
                run.endedAtMillis(), ERROR, Kind.JOB, "failed", name,
                because("Run " + run.number() + " of job " + name + "/" + run.role() + " failed", run.error())));
    }

    private void version(String name, Version version) {
        String it = "Deployment " + name;
        String update = "The update of " + name + " to version " + version.number();
        switch (version.outcome()) {
            case RUNNING -> add(INFO, Kind.DEPLOYMENT, "updating", name, update + " began");
            case FAILED -> add(ERROR, Kind.DEPLOYMENT, "update-failed", name, because(update + " failed", version.error()));
            case CANCELLED -> add(WARNING, Kind.DEPLOYMENT, "update-cancelled", name, update + " was cancelled");
            case SUCCEEDED -> {
                switch (version.cause()) {
                    case DEPLOY, SET ->
                            add(INFO, Kind.DEPLOYMENT, "updated", name, it + " was updated to version " + version.number());
                    case ROLLBACK ->
                            add(INFO, Kind.DEPLOYMENT, "rolled-back", name,
                                    it + " was rolled back, as version " + version.number());
                    case STAGE -> add(INFO, Kind.DEPLOYMENT, "staged", name, it + " has staged version " + version.number());
                    case SWAP -> add(INFO, Kind.DEPLOYMENT, "swapped", name, it + " was swapped, as version " + version.number());
                }
            }
        }
    }

    private void instance(String key, Failure was, Failure is) {
        String name = (was == null ? is : was).deployment();
        String role = key.substring(0, key.lastIndexOf('/'));
        if (after.deployments().get(name) instanceof Deployment owner
                && owner.paused().get(role.substring(name.length() + 1)) instanceof Boolean paused && !paused) {
            instanceOfRule(name, role, key, is);
        } else if (was == null) {
            add(ERROR, Kind.INSTANCE, "failed", is.deployment(), because("Instance " + key + " failed", is.error()));
        } else if (is == null) {
            Deployment deployment = after.deployments().get(was.deployment());
            if (deployment != null && !deployment.stopped()) {
                add(INFO, Kind.INSTANCE, "recovered", was.deployment(), "Instance " + key + " no longer fails");
            }
        }
    }

    /** Instances come and go with the load. So a role with a rule tells only its first failure, and the end of its last. */
    private void instanceOfRule(String name, String role, String key, Failure is) {
        if (!comparedRoles.add(role) || fails(before, role) == fails(after, role)) {
            return;
        }
        if (is != null) {
            add(ERROR, Kind.INSTANCE, "failed", name, because("Instance " + key + " failed", is.error()));
        } else if (!after.deployments().get(name).stopped()) {
            add(INFO, Kind.INSTANCE, "recovered", name, "No instance of " + role + " fails any more");
        }
    }

    private static boolean fails(Picture picture, String role) {
        return picture.failures().keySet().stream().anyMatch(key -> key.startsWith(role + "/"));
    }

    private void volume(String key, Failure was, Failure is) {
        if (was == null) {
            add(WARNING, Kind.DEPLOYMENT, "volume-trouble", is.deployment(), "Deployment " + is.deployment() + ": " + is.error());
        } else if (is == null && VolumeEvents.tellsEnd(key) && after.deployments().containsKey(was.deployment())) {
            addEnd(nowMillis, Kind.DEPLOYMENT, "volume-recovered", was.deployment(), "No longer so: " + was.error());
        }
    }

    private void project(String key, String was, String is) {
        Resource moved = Resource.parse(key);
        String to = " was moved to the project " + Objects.requireNonNullElse(is, Resource.DEFAULT_PROJECT);
        String name = moved.name();
        if (moved.kind() == Resource.Kind.ACCOUNT) {
            if (before.accounts().get(name) instanceof Long created && created.equals(after.accounts().get(name))) {
                add(INFO, Kind.ACCOUNT, "moved", name, "Account " + name + to);
            }
        } else if (before.deployments().get(name) instanceof Deployment one
                && after.deployments().get(name) instanceof Deployment other
                && one.createdAtMillis() == other.createdAtMillis()) {
            add(INFO, Kind.DEPLOYMENT, "moved", name, "Deployment " + name + to);
        }
    }

    private static String because(String what, String error) {
        return error.isEmpty() ? what : what + ": " + error;
    }

    private void add(Severity severity, Kind kind, String action, String subject, String message) {
        addAt(nowMillis, severity, kind, action, subject, message);
    }

    private void addAt(long atMillis, Severity severity, Kind kind, String action, String subject, String message) {
        addIn(after, new Event(timeOf(atMillis), severity, kind, action, subject, message));
    }

    /** The name may be another project's by now. */
    private void addEnd(long atMillis, Kind kind, String action, String subject, String message) {
        addIn(before, new Event(timeOf(atMillis), INFO, kind, action, subject, message));
    }

    private void addIn(Picture picture, Event event) {
        events.add(event.in(picture.projectOf(event.resource())));
    }

    private long timeOf(long atMillis) {
        return atMillis > 0 ? Math.min(atMillis, nowMillis) : nowMillis;
    }
}
