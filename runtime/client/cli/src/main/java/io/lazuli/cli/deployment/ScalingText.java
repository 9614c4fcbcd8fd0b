package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.ScalingApi.Rule;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What commands say of roles with a scale rule. Pure. */
public final class ScalingText {
    private ScalingText() {}

    /** A sentence for each of its roles with a rule. */
    public static List<String> of(Deployment deployment) {
        return of(deployment, role -> true);
    }

    /** @param told is given only roles with a rule */
    static List<String> of(Deployment deployment, Predicate<Deployment.Role> told) {
        return deployment.roles().stream().filter(role -> role.scaling() != null && !deployment.removing()).filter(told)
                .map(role -> Console.plain(deployment.name() + "/" + role.name() + " " + state(deployment.name(), role)))
                .toList();
    }

    static boolean is(Deployment.Role role, String mode) {
        return role.scaling() != null && role.scaling().mode().equals(mode);
    }

    private static String state(String deployment, Deployment.Role role) {
        Rule rule = role.scaling().rule();
        String range = "scale rule (" + rule.min() + " to " + Words.count(rule.max(), "instance") + ")";
        return switch (role.scaling().mode()) {
            case Scaling.FOLLOWING -> "follows its " + range + " and " + (role.instances() == 0 && rule.min() == 0
                    ? "is at zero until it is needed." : "has " + role.instances() + " now.");
            case Scaling.PAUSED -> "has a count that was set by hand, which pauses its " + range + ". 'lazuli scale " + deployment
                    + " " + role.name() + " --auto' resumes it.";
            case Scaling.HELD -> "is held at zero by a budget, in spite of its " + range + ". 'lazuli budget list' shows it.";
            case Scaling.STOPPED -> "follows its " + range + " once it is started.";
            default -> "has a " + range + ", which is " + role.scaling().mode() + ".";
        };
    }

    /** What a rule goes by. */
    static String targets(Rule rule) {
        List<String> parts = new ArrayList<>();
        if (rule.messagesPerInstance() != null) {
            parts.add(rule.messagesPerInstance() + " messages" + (rule.queue() == null ? "" : " in " + rule.queue())
                    + " per instance");
        }
        if (rule.requestsPerInstance() != null) {
            parts.add(rule.requestsPerInstance() + " requests under way per instance");
        }
        if (rule.workPerInstance() != null) {
            parts.add(rule.workPerInstance() + " open episodes and steps per instance");
        }
        if (rule.cpuPercent() != null) {
            parts.add(rule.cpuPercent() + " % CPU");
        }
        if (rule.timetable() != null) {
            parts.add("the timetable '" + rule.timetable() + "' in " + rule.timeZone());
        }
        return Console.plain("It goes by " + String.join(" and ", parts) + ", and shrinks after "
                + DurationText.format(Math.ceilDiv(rule.shrinkAfterMillis(), 1_000)) + ".");
    }
}
