package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.cloud.Management;
import io.lazuli.samples.teamsite.people.People;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Memberships that wait for their person. The site invites nobody into the cloud: the inviter does that on a page of the cloud,
 * with rights of their own, and names the token's address as where the invitation leads.
 */
@Service
public final class Invitations {

    /** The cloud's invitation lasts 7 days, and begins a little later. */
    private static final Duration LIFETIME = Duration.ofDays(8);
    /** The cloud's page of confirmation expires after 30 minutes. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofHours(1);
    private static final int MAX_OF_SITE = 100;
    private static final Logger LOG = LoggerFactory.getLogger(Invitations.class);
    private static final String ALIVE = """
            select i.id, s.slug, mail, access, inviter_id, token, expires_at, confirmed
            from invitations i join sites s on s.id = i.site_id
            where expires_at > ?""";

    /** @param confirmed whether the cloud is known to have sent it */
    public record Invitation(long id, String slug, String mail, Right access, String inviterId, String token, Instant expiresAt,
            boolean confirmed) {}

    /** @param sent false if the cloud does not tell now whether it has sent them */
    public record Group(boolean sent, List<Invitation> entries) {}

    /** An invitation whose inviter still owns the site. */
    public record Open(Invitation invitation, Membership inviter) {}

    private final Db db;
    private final Clock clock;
    private final People people;
    private final Sites sites;
    private final Management management;

    public Invitations(Db db, Clock clock, People people, Sites sites, Management management) {
        this.db = db;
        this.clock = clock;
        this.people = people;
        this.sites = sites;
        this.management = management;
    }

    /**
     * Leaves out those that were not sent. If an inviter has not come back from the cloud's page, the cloud is asked, so call
     * this outside of a transaction. It deletes those that can no longer be sent.
     */
    List<Group> list(Site site) {
        List<Invitation> sent = new ArrayList<>();
        List<Invitation> unknown = new ArrayList<>();
        for (Invitation invitation : of(site)) {
            try {
                if (!invitation.confirmed() && !unknown.isEmpty()) {
                    unknown.add(invitation);
                } else if (invitation.confirmed() || askCloud(site, invitation)) {
                    sent.add(invitation);
                }
            } catch (Management.Failure e) {
                LOG.warn("The cloud does not tell which invitations of {} were sent: {}", site.url(), e.getMessage());
                unknown.add(invitation);
            }
        }
        return List.of(new Group(true, sent), new Group(false, unknown));
    }

    private boolean askCloud(Site site, Invitation invitation) {
        boolean sent = management.hasInvited(invitation.mail(), landingOf(invitation.token()));
        if (invitation.expiresAt().minus(LIFETIME).plus(CONFIRMATION_TIMEOUT).isBefore(clock.instant())) {
            if (sent) {
                confirm(site, invitation.id());
            } else {
                delete(site, invitation.id());
            }
        }
        return sent;
    }

    private List<Invitation> of(Site site) {
        return db.sql(ALIVE + " and site_id = ? order by lower(mail), i.id", clock.instant(), site.id()).query(Invitation.class)
                .list();
    }

    /** The path where the invited person ends. The token is in a query, because the cloud's request log has the paths. */
    static String landingOf(String token) {
        return "/invitation?token=" + token;
    }

    /** Returns the token. */
    String add(Membership inviter, String mail, Right right) {
        if (of(inviter.site()).size() >= MAX_OF_SITE) {
            throw Refusal.conflict("A site can have " + MAX_OF_SITE + " open invitations. Withdraw one first."
                    + " One that was begun and not sent counts for an hour.");
        }
        return db.sql("""
                insert into invitations (site_id, token, mail, access, inviter_id, expires_at, confirmed)
                values (?, gen_random_uuid(), ?, ?, ?, ?, false) returning token""",
                inviter.site().id(), mail, right, inviter.person().id(), clock.instant().plus(LIFETIME))
                .query(String.class).single();
    }

    /** In a transaction it locks the invitation, so only one person takes it. */
    Optional<Open> open(String token) {
        return db.sql(ALIVE + " and token = ? for update of i", clock.instant(), Typed.clean(token)).query(Invitation.class)
                .optional().flatMap(invitation -> people.active(invitation.inviterId())
                        .flatMap(inviter -> sites.enter(inviter, invitation.slug())).filter(Membership::owns)
                        .map(inviter -> new Open(invitation, inviter)));
    }

    void confirm(Site site, long id) {
        db.sql("update invitations set confirmed = true where site_id = ? and id = ?", site.id(), id).update();
    }

    void delete(Site site, long id) {
        db.sql("delete from invitations where site_id = ? and id = ?", site.id(), id).update();
    }

    /** Deletes all to its address, so that one which was sent twice does not stay open. */
    void useUp(Open open) {
        db.sql("delete from invitations where site_id = ? and lower(mail) = lower(?)", open.inviter().site().id(),
                open.invitation().mail()).update();
    }
}
