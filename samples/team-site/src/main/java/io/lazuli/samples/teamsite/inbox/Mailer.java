package io.lazuli.samples.teamsite.inbox;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.cloud.Management;
import io.lazuli.samples.teamsite.people.DirectoryCopy;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mails notifications, if {@code SMTP_HOST} is set. After a crash a mail can come twice. */
public final class Mailer implements Chore {

    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Older notifications are not mailed, also when a server is first set. */
    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final int BATCH_SIZE = 20;

    record Due(long id, String personId, String slug, String siteName, String text, String url) {}

    private final Db db;
    private final Sites sites;
    private final Management management;
    private final Clock clock;
    private final Optional<Smtp> smtp;

    public Mailer(Db db, Sites sites, Management management, Settings settings, Clock clock) {
        this.db = db;
        this.sites = sites;
        this.management = management;
        this.clock = clock;
        this.smtp = settings.find("SMTP_HOST").map(host -> new Smtp(settings));
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        if (smtp.isEmpty()) {
            return;
        }
        // The claim is also the backoff: the next try comes after one minute, then two, four and so on.
        List<Due> claimed = db.sql("""
                update notifications n set mail_attempts = mail_attempts + 1,
                    mail_at = now() + interval '1 minute' * power(2, mail_attempts)
                from sites s where s.id = n.site_id and n.id in (
                    select id from notifications where mail_at <= now() and created_at > ?
                    order by id limit ? for update skip locked)
                returning n.id, n.person_id, s.slug, s.name as site_name, n.text, n.url""",
                clock.instant().minus(MAX_AGE), BATCH_SIZE).query(Due.class).list();
        for (Due due : claimed) {
            try {
                recipient(due).ifPresent(person -> smtp.orElseThrow().send(person.mail(), due.siteName(), due.text(), due.url()));
                db.sql("update notifications set mail_at = null where id = ?", due.id()).update();
            } catch (RuntimeException e) {
                LOG.warn("The mail of notification {} was not sent, and is tried again later: {}", due.id(), e.toString());
            }
        }
    }

    /** A mail cannot be taken back, so the cloud itself is asked whether the person may still read the site. */
    private Optional<Person> recipient(Due due) {
        return management.principal(due.personId()).filter(user -> !user.disabled() && !user.mail().isEmpty())
                .map(DirectoryCopy::personOf).filter(person -> sites.enter(person, due.slug()).isPresent());
    }
}
