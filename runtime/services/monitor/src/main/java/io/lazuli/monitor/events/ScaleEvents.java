package io.lazuli.monitor.events;

import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.monitor.events.Picture.Deployment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The events of what sets the counts of one deployment: stops, budgets, scale rules and people. Pure. */
final class ScaleEvents {

    private final List<Event> events = new ArrayList<>();
    private final String name;
    /** By role, as far as the events have led. */
    private final Map<String, Integer> counts = new HashMap<>();

    private ScaleEvents(String name) {
        this.name = name;
    }

    /**
     * In the order in which they have happened, and without their project.
     *
     * @param decisions that the deployment keeps, oldest first; those up to the mark of {@code was} have their events
     */
    static List<Event> between(String name, Deployment was, Deployment is, List<ScaleDecision> decisions, long nowMillis) {
        List<ScaleDecision> news = decisions.stream()
                .filter(decision -> decision.revision() > was.lastDecision() && decision.revision() <= is.lastDecision())
                .toList();
        ScaleEvents told = new ScaleEvents(name);
        // A stopped deployment shows no counts.
        if (!was.stopped() && !is.stopped()) {
            told.counts.putAll(was.counts());
        }
        told.goingOn(was, is, news, nowMillis);
        news.forEach(decision -> told.decision(decision, Math.min(decision.atMillis(), nowMillis)));
        told.halting(was, is, nowMillis);
        if (!is.stopped()) {
            new TreeMap<>(is.counts()).forEach((role, count) -> told.count(role, count, nowMillis));
        }
        return told.events;
    }

    /** What lets rules work again has no time of its own, but came before their decisions. */
    private void goingOn(Deployment was, Deployment is, List<ScaleDecision> news, long nowMillis) {
        long atMillis = news.stream().mapToLong(ScaleDecision::atMillis).reduce(nowMillis, Math::min);
        if (was.stopped() && !is.stopped()) {
            add(atMillis, Severity.INFO, "started", "Deployment " + name + " was started");
        }
        if (was.held() && !is.held() && !is.paused().isEmpty()) {
            add(atMillis, Severity.INFO, "released", "A budget no longer holds the roles of " + name + " at zero");
        }
        new TreeMap<>(is.paused()).forEach((role, paused) -> {
            if (!paused && was.paused().getOrDefault(role, false)) {
                add(atMillis, Severity.INFO, "rule-resumed", role(role) + " follows its scale rule again");
            }
        });
    }

    private void decision(ScaleDecision decision, long atMillis) {
        count(decision.role(), decision.from(), atMillis);
        counts.put(decision.role(), decision.to());
        add(atMillis, Severity.INFO, "autoscaled", role(decision.role()) + (decision.to() > decision.from() ? " grew" : " shrank")
                + " from " + decision.from() + " to " + decision.to() + " by its rule: " + decision.reason());
    }

    private void halting(Deployment was, Deployment is, long nowMillis) {
        new TreeMap<>(is.paused()).forEach((role, paused) -> {
            if (paused && !was.paused().getOrDefault(role, false)) {
                add(nowMillis, Severity.INFO, "rule-paused", "The scale rule of " + name + "/" + role
                        + " is paused by a count that was set by hand");
            }
        });
        if (!was.held() && is.held() && !is.paused().isEmpty()) {
            add(nowMillis, Severity.WARNING, "held", "A budget holds the roles of " + name + " that follow a scale rule at zero");
        }
        if (!was.stopped() && is.stopped()) {
            add(nowMillis, Severity.INFO, "stopped", "Deployment " + name + " was stopped");
        }
    }

    /** A change that no known decision explains: of a person, a budget, an update, or a decision that is no longer kept. */
    private void count(String role, int count, long atMillis) {
        int earlier = counts.getOrDefault(role, count);
        if (earlier != count) {
            add(atMillis, Severity.INFO, "scaled", role(role) + " was scaled from " + earlier + " to " + count);
        }
    }

    private String role(String role) {
        return "Role " + name + "/" + role;
    }

    private void add(long atMillis, Severity severity, String action, String message) {
        events.add(new Event(atMillis, severity, Kind.DEPLOYMENT, action, name, message));
    }
}
