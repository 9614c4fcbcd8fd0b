package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.people.Actor;
import java.util.UUID;

/**
 * A write that the web role has announced. Whoever reconciles its blob first credits the person.
 *
 * @param documentId the document that comes to the path, if that is one from the bin or from elsewhere; else 0
 * @param sourceEtag of the blob that is moved
 * @param quiet it is one of many, for which the activity has a single entry
 */
record Intent(UUID token, Deed deed, String actorId, String actorName, long documentId, String sourceEtag, boolean quiet) {

    enum Deed { UPLOAD, RESTORE_VERSION, UNDELETE, MOVE }

    Actor actor() {
        return new Actor(actorId, actorName);
    }
}
