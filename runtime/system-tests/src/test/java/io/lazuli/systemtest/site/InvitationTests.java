package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The site's side of an invitation. {@link NewColleagueIT} also goes through the cloud's. */
abstract class InvitationTests extends OfficeTests {

    private final String site = newSite("Lobby");

    @Test
    void oneInvitationLetsOnePersonInAndTakesNoRightAway() {
        String token = invite(ada, "READ");
        assertTrue(bob.read("/invitation?token=" + token).contains("Join Lobby"));
        assertEquals(404, bob.get(site).status());

        assertEquals(site, bob.submit("/invitation", "token", token));

        assertEquals(409, eve.post("/invitation", "token", token).status());
        assertEquals(403, bob.post(site + "/invitations", "mail", "x@example.org", "right", "OWN").status());
        addMember(site, bob, "OWN");
        bob.submit("/invitation", "token", invite(ada, "READ"));
        assertEquals(400, bob.post(site + "/invitations", "mail", "x@example.org, y@example.org", "right", "OWN").status());
    }

    @Test
    void anInvitationEndsWhenItIsWithdrawnOrItsInviterOwnsTheSiteNoMore() {
        String withdrawn = invite(ada, "EDIT");
        ada.submit(ada.get(site + "/members").all("action=\"([^\"]*/withdraw)\"").getFirst());
        addMember(site, bob, "OWN");
        String ofBob = invite(bob, "OWN");
        addMember(site, bob, "READ");

        for (String token : List.of(withdrawn, ofBob, "\0'")) {
            assertEquals(409, eve.post("/invitation", "token", token).status(), token);
        }
        assertFalse(eve.read("/invitation?token=" + ofBob).contains("Lobby"));
        assertFalse(bob.read(site + "/members").contains("new@example.org"));
    }

    @Test
    void anAddressThatTheCloudHasNotInvitedIsNotListed() {
        ada.submit(site + "/invitations", "mail", "never@example.org", "right", "READ");
        invite(ada, "READ");
        String members = ada.read(site + "/members");
        assertTrue(members.contains("new@example.org") && !members.contains("never@example.org"), members);
    }

    /** The inviter comes back as from the cloud's page. */
    private String invite(Visitor inviter, String right) {
        String token =
                inviter.submit(site + "/invitations", "mail", "new@example.org", "right", right).replaceFirst(".*token%3D", "");
        assertEquals(303, inviter.get(site + "/invited?invited=yes&token=" + token).status());
        return token;
    }
}
