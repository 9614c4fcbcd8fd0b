package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Post;
import java.util.UUID;

/**
 * Who changes a library.
 *
 * @param id is the same when a request is repeated
 */
record Request(Site site, Actor actor, String id) {

    static Request of(Membership member, Post post) {
        return new Request(member.site(), member.actor(), post.id());
    }

    Intent intent(String path, Intent.Deed deed, long documentId, String sourceEtag, boolean quiet) {
        UUID token = BlobPaths.digest(id + "/" + BlobPaths.key(site, path));
        return new Intent(token, deed, actor.id(), actor.name(), documentId, sourceEtag, quiet);
    }
}
