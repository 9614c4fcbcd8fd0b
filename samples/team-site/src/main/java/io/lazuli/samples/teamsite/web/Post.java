package io.lazuli.samples.teamsite.web;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.people.Person;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/**
 * A request that changes something. The pages send each form with an {@code Idempotency-Key}, and they and the gateway repeat it
 * when an answer is lost. The key is stored in the transaction of the change, so the change happens once.
 */
public final class Post {

    public static final String KEY_HEADER = "Idempotency-Key";
    private static final Pattern KEY = Pattern.compile("[\\w-]{16,64}");

    public record Done(String location) {}

    private final Db db;
    private final Person person;
    private final Optional<String> key;
    private final String id;

    public Post(Db db, Person person, Optional<String> key) {
        if (key.isPresent() && !KEY.matcher(key.get()).matches()) {
            throw Refusal.invalid("An " + KEY_HEADER + " has 16 to 64 letters, digits and hyphens.");
        }
        this.db = db;
        this.person = person;
        this.key = key;
        this.id = person.id() + "/" + key.orElseGet(() -> UUID.randomUUID().toString());
    }

    /** Is the same for each repeat of a request, and for no other request. */
    public String id() {
        return id;
    }

    /**
     * For what no transaction can hold, such as writes of blobs. The steps must tolerate a repeat.
     * A repeat leaves them out only after the change that follows them is stored.
     */
    public ResponseEntity<?> onceAfter(Runnable steps, Supplier<String> change) {
        if (key.isEmpty() || !db.sql("select exists (select from posts where person_id = ? and key = ?)", person.id(), key.get())
                .query(Boolean.class).single()) {
            steps.run();
        }
        return once(change);
    }

    /** Runs the change in one transaction. It returns the path of the page that comes next. */
    public ResponseEntity<?> once(Supplier<String> change) {
        if (key.isEmpty()) {
            return ResponseEntity.status(HttpStatus.SEE_OTHER).header(HttpHeaders.LOCATION, db.inTransaction(change)).build();
        }
        return ResponseEntity.ok(new Done(db.inTransaction(() -> {
            // A repeat writes too. So its commit waits for a standby, which the first one may have failed to do.
            String earlier = db.sql("""
                    insert into posts (person_id, key) values (?, ?)
                    on conflict (person_id, key) do update set created_at = now() returning location""",
                    person.id(), key.get()).query(String.class).single();
            if (!earlier.isEmpty()) {
                return earlier;
            }
            String location = change.get();
            db.sql("update posts set location = ? where person_id = ? and key = ?", location, person.id(), key.get()).update();
            return location;
        })));
    }
}
