package io.lazuli.fabric.scaler;

import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.ScaleSchedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * How many instances the load of a role asks for at one moment: the greatest answer of its metrics. Pure.
 *
 * @param instances before {@code min} and {@code max}
 * @param reason the metric that asks for them, with its numbers
 * @param missing names a metric that might ask for more; empty if all are known
 */
record Need(int instances, String reason, String missing) {
    /** A JVM that has just started compiles, and its CPU says nothing of the load. */
    static final long CPU_WARM_UP_MILLIS = 15_000;

    /** CPU wavers, so it must pass the target by this factor before the count grows. */
    private static final double CPU_TOLERANCE = 1.1;

    private static final int MILLICORES_PER_CORE = 1_000;

    /** @param nowMillis epoch milliseconds */
    static Need of(Watched watched, Load load, long nowMillis) {
        ScaleRule rule = watched.rule();
        List<Need> all = new ArrayList<>();
        if (load.messages().equals(OptionalLong.of(Load.NO_QUEUE))) {
            // An instance creates it. If it does not, its code has chosen another queue, whose length nobody here knows.
            all.add(new Need(1, "the queue " + watched.queue() + " does not exist", "the queue " + watched.queue()));
        } else if (!watched.queue().isEmpty()) {
            all.add(ofBacklog(load.messages(), rule.messagesPerInstance(), "message", " in the queue " + watched.queue()));
        }
        if (watched.readsRequests()) {
            all.add(load.requests().map(requests -> ofRequests(requests, rule)).orElse(unknown("the requests under way")));
        }
        if (watched.readsWork()) {
            all.add(ofBacklog(load.work(), rule.workPerInstance(), "open task", " of workflows"));
        }
        if (rule.cpuPercent() > 0) {
            all.add(ofCpu(watched, load.cpuMillicores(), nowMillis));
        }
        if (!rule.timetable().isEmpty()) {
            all.add(ofTimetable(rule, nowMillis));
        }
        Need greatest = all.stream().max(Comparator.comparingInt(Need::instances)).orElseThrow();
        return new Need(greatest.instances, greatest.reason,
                all.stream().map(Need::missing).filter(name -> !name.isEmpty()).findFirst().orElse(""));
    }

    private static Need ofBacklog(OptionalLong backlog, int target, String noun, String place) {
        if (backlog.isEmpty()) {
            return unknown("the " + noun + "s" + place);
        }
        long size = backlog.getAsLong();
        return new Need(share(size, target), size + " " + noun + (size == 1 ? "" : "s") + place + each(target), "");
    }

    private static Need ofRequests(Load.Requests requests, ScaleRule rule) {
        if (requests.waking()) {
            return new Need(1, "requests wait for an instance", "the requests under way");
        }
        double underWay = requests.underWay();
        String number = underWay > 0 && underWay < 0.1 ? "fewer than 0.1" : String.format(Locale.ROOT, "%.1f", underWay);
        return new Need(share(underWay, rule.requestsPerInstance()),
                number + " requests under way" + each(rule.requestsPerInstance()),
                requests.complete() ? "" : "the requests at some gateways");
    }

    /** A role's own CPU must not keep it from going to zero, so an idle one needs no instance. */
    private static Need ofCpu(Watched watched, OptionalLong used, long nowMillis) {
        if (watched.count() == 0) {
            return new Need(0, "no instance runs", "");
        }
        int ready = watched.ready().size();
        if (used.isEmpty() || ready == 0 || ready + watched.failing() < watched.count()
                || Math.abs(nowMillis - watched.newestReadyMillis()) < CPU_WARM_UP_MILLIS) {
            return unknown("the CPU of its instances");
        }
        int said = watched.role().options().sizing().resources().cpuMillicores();
        double percent = 100.0 * used.getAsLong() / (said > 0 ? said : MILLICORES_PER_CORE);
        int target = watched.rule().cpuPercent();
        int instances = percent <= target ? 0 : share(percent, target);
        return new Need(percent <= CPU_TOLERANCE * target * watched.count() ? Math.min(instances, watched.count()) : instances,
                Math.round(percent / ready) + "% CPU for each of " + ready + ", with a target of " + target + "%", "");
    }

    private static Need ofTimetable(ScaleRule rule, long nowMillis) {
        return ScaleSchedule.parse(rule.timetable())
                .at(LocalDateTime.ofInstant(Instant.ofEpochMilli(nowMillis), ZoneId.of(rule.timeZone())))
                .map(entry -> new Need(entry.instances(), "the timetable has " + entry.text() + " (" + rule.timeZone() + ")", ""))
                .orElse(new Need(0, "the timetable has no entry for this time", ""));
    }

    /** Without a target, any load needs one instance. */
    private static int share(double load, int target) {
        return load <= 0 ? 0 : target == 0 ? 1 : (int) Math.ceil(load / target);
    }

    private static String each(int target) {
        return target == 0 ? "" : ", " + target + " for each instance";
    }

    private static Need unknown(String metric) {
        return new Need(0, metric + " cannot be read", metric);
    }
}
