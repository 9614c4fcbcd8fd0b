package io.lazuli.samples.guestbook;

import java.time.Instant;
import org.json.JSONObject;

/**
 * A signature as it stands in the book. The table and the page get the same JSON.
 *
 * @param picture the digest that names the picture and its thumbnail; empty if there is none
 */
record Entry(String id, Instant signedAt, String name, String message, String picture, Thumbnail thumbnail) {

    enum Thumbnail { NONE, PENDING, READY, FAILED }

    static Entry of(Signature signature, Instant now) {
        String picture = signature.picture().map(Picture::digest).orElse("");
        return new Entry(signature.id(), now, signature.name(), signature.message(), picture,
                picture.isEmpty() ? Thumbnail.NONE : Thumbnail.PENDING);
    }

    static Entry of(JSONObject json) {
        return new Entry(json.getString("id"), Instant.parse(json.getString("signedAt")), json.getString("name"),
                json.getString("message"), json.getString("picture"), Thumbnail.valueOf(json.getString("thumbnail")));
    }

    JSONObject json() {
        return new JSONObject().put("id", id).put("signedAt", signedAt.toString()).put("name", name).put("message", message)
                .put("picture", picture).put("thumbnail", thumbnail.name()).put("position", position());
    }

    /** A table sorts its keys upwards only. So the time counts down here, and the newest entry comes first. */
    String position() {
        return (Long.MAX_VALUE - signedAt.toEpochMilli()) + "-" + id;
    }

    String pictureBlob() {
        return "pictures/" + picture;
    }

    String thumbnailBlob() {
        return "thumbnails/" + picture;
    }

    Entry with(Thumbnail state) {
        return new Entry(id, signedAt, name, message, picture, state);
    }
}
