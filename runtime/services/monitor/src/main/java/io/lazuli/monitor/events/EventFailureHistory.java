package io.lazuli.monitor.events;

import io.lazuli.kernel.Blocking;
import io.lazuli.monitor.events.EventLog.Entry;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Filter;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.service.FailureHistory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replays the events that {@link Changes} has written, also in earlier versions. In doubt an instance was not failing. */
record EventFailureHistory(EventLog log) implements FailureHistory {

    private static final Filter ALL = new Filter(Optional.empty(), Severity.INFO, "", "");
    /** A restart of a node may have ended a failure, and the event of that comes only after a minute of being Ready. */
    private static final Duration RECOVERY_DELAY = Duration.ofMinutes(2);
    /** These actions on a deployment replace its instances. */
    private static final Set<String> REPLACING = Set.of("removed", "stopped", "updated", "rolled-back", "swapped");
    /** The key of an instance, or that of a role with a scale rule. */
    private static final Pattern KEY = Pattern.compile("(?:Instance|No instance of) (\\S+)");

    @Override
    public Set<String> failingAt(long epochMillis) {
        List<Entry> earlier = Blocking.await(
                log.only(event -> event.atMillis() < epochMillis).read(ALL, Long.MAX_VALUE, Integer.MAX_VALUE)).entries();
        Set<String> failing = new HashSet<>();
        for (Entry entry : earlier.reversed()) {
            Event event = entry.event();
            Matcher named = KEY.matcher(event.message());
            if (event.kind() == Kind.INSTANCE && named.lookingAt()) {
                if (event.action().equals("failed")) {
                    failing.add(named.group(1));
                } else if (event.action().equals("recovered")) {
                    failing.removeIf(key -> (key + "/").startsWith(named.group(1) + "/"));
                }
            } else if (event.kind() == Kind.DEPLOYMENT && REPLACING.contains(event.action())) {
                failing.removeIf(key -> key.startsWith(event.subject() + "/"));
            } else if (event.kind() == Kind.NODE && epochMillis - event.atMillis() < RECOVERY_DELAY.toMillis()) {
                failing.clear();
            }
        }
        return failing;
    }
}
