package io.lazuli.samples.teamsite.people;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.cloud.Management;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;

/** Keeps {@link People} equal to the cloud's directory, and ends the memberships of deleted groups. */
@Service
public final class DirectoryCopy implements Chore {

    public static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Management management;
    private final People people;
    private final Db db;

    public DirectoryCopy(Management management, People people, Db db) {
        this.management = management;
        this.people = people;
        this.db = db;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        refresh();
    }

    /** Returns all users and local groups of the cloud. */
    public List<Management.Principal> refresh() {
        // Members who are added meanwhile may be newer than the directory that is read.
        // A group is a member by its name, which a later group may have. The id of a user is never used again.
        Set<String> gone = new HashSet<>(db.sql(
                "select directory_id from members where directory_id <> '' and member_key like 'group:%'").query(String.class)
                .set());
        List<Management.Principal> directory = management.directory();
        people.replaceAll(directory.stream().filter(found -> !found.isGroup() && !found.disabled())
                .map(DirectoryCopy::personOf).toList());
        directory.forEach(found -> gone.remove(found.id()));
        if (!gone.isEmpty()) {
            db.sql("delete from members where directory_id = any (?)", (Object) gone.toArray(String[]::new)).update();
        }
        return directory;
    }

    public static Person personOf(Management.Principal user) {
        return new Person(user.id(), user.name(), user.displayName().isEmpty() ? user.name() : user.displayName(), user.mail(),
                user.groups().stream().sorted().toList());
    }
}
