package io.lazuli.identity.invite;

import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Invitation;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.Urls;
import java.net.URI;
import java.util.Optional;

/**
 * An invitation with what is sealed beside it.
 *
 * @param landingUrl where the invitee ends; may be empty. An application may take it as a proof, so it is never listed
 */
public record InvitationLink(Invitation invitation, String secret, String landingUrl) {

    public static final String PATH = "/account/join";

    /** It blocks. */
    static Optional<InvitationLink> read(Directory directory, DirectoryRows rows, String id) {
        return directory.find(Invitation.class, id).flatMap(invitation -> rows.secret(Secret.LINK, id)
                .map(stored -> stored.split(" ", 2)).map(parts -> new InvitationLink(invitation, parts[0], parts[1])));
    }

    InvitationLink storeIn(Draft draft) {
        draft.putSecret(Secret.LINK, draft.put(invitation).id(), secret + " " + landingUrl);
        return this;
    }

    /** Whether an application has proposed it with this path. The gateway puts that into the only parameter of its login. */
    boolean landsAt(String path) {
        return Urls.parse(landingUrl).map(URI::getQuery).map(query -> query.substring(query.indexOf('=') + 1))
                .filter(proposed -> Randoms.same(proposed, path)).isPresent();
    }

    public String token() {
        return invitation.id() + "." + secret;
    }

    public String pathAndQuery() {
        return PATH + "?token=" + token();
    }

    @Override
    public String toString() {
        return "InvitationLink[" + invitation.id() + "]";
    }
}
