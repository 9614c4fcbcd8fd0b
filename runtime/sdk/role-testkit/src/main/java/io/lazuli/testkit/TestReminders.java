package io.lazuli.testkit;

import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The reminders of a test. They outlive instances, and come again by the cloud's rule. Guarded by the clock. */
final class TestReminders {

    record Name(String role, String key, String name) {}

    private record Reminder(byte[] command, Instant due, int attempts) {}

    private final TestCloud cloud;
    private final Map<Name, Reminder> reminders = new HashMap<>();

    TestReminders(TestCloud cloud) {
        this.cloud = cloud;
    }

    void set(Name name, byte[] command, long delayMillis) {
        schedule(name, command, delayMillis, 0);
    }

    void cancel(Name name) {
        reminders.remove(name);
    }

    Map<String, Instant> of(String role, String key) {
        return reminders.keySet().stream().filter(name -> name.role().equals(role) && name.key().equals(key))
                .collect(Collectors.toMap(Name::name, name -> reminders.get(name).due()));
    }

    private Reminder schedule(Name name, byte[] command, long delayMillis, int attempts) {
        Reminder reminder = new Reminder(command, cloud.now().plusMillis(delayMillis), attempts);
        reminders.put(name, reminder);
        if (delayMillis == 0) {
            fire(name, reminder);
        } else {
            cloud.clock.schedule(Duration.ofMillis(delayMillis), () -> fire(name, reminder));
        }
        return reminder;
    }

    private void fire(Name name, Reminder due) {
        if (reminders.get(name) == due) {
            Reminder again =
                    schedule(name, due.command(), EntityLimits.reminderBackoffMillis(due.attempts()), due.attempts() + 1);
            TestNode.call(cloud, new EntityRequest.Call(
                            name.role(), name.key(), due.command(), EntityLimits.REMINDER_TIMEOUT_MILLIS))
                    .thenAccept(reply -> cloud.clock.change(() -> {
                        if (((Reply.Result) reply).isAnswer()) {
                            reminders.remove(name, again);
                        }
                    }));
        }
    }
}
