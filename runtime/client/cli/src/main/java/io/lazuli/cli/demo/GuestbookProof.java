package io.lazuli.cli.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.demo.GuestbookClient.Entry;
import io.lazuli.cli.demo.GuestbookClient.Requests;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the demonstration with the guestbook has shown.
 *
 * @param acknowledged the ids of the visitors' signatures
 * @param book all entries at the end, also those of people who have signed in a browser meanwhile
 * @param recoveredMillis from the kill until all instances were ready again; empty if one never was
 * @param stayedAway visitors who sent nothing, because too many others waited for answers
 */
record GuestbookProof(
        Deployed deployed, Requests requests, Set<String> acknowledged, List<Entry> book, String killed,
        OptionalLong recoveredMillis, int stayedAway) implements Outcome {

    /** The times count from the beginning of the upload. */
    record Deployed(String url, int instances, long firstAnswerMillis, long readyMillis) {}

    long lost() {
        Set<String> listed = book.stream().map(Entry::id).collect(Collectors.toSet());
        return acknowledged.stream().filter(id -> !listed.contains(id)).count();
    }

    long duplicates() {
        return book.size() - book.stream().map(Entry::id).distinct().count();
    }

    long thumbnails() {
        return count("READY");
    }

    long pictures() {
        return thumbnails() + count("PENDING") + count("FAILED");
    }

    private long count(String thumbnail) {
        return book.stream().filter(entry -> acknowledged.contains(entry.id()) && entry.thumbnail().equals(thumbnail)).count();
    }

    boolean exactlyOnce() {
        return !acknowledged.isEmpty() && lost() == 0 && duplicates() == 0;
    }

    @Override
    public boolean holds() {
        return exactlyOnce() && requests.failed().isEmpty() && thumbnails() == pictures() && recoveredMillis.isPresent();
    }

    @Override
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("holds", holds()).put("url", deployed.url())
                .put("instances", deployed.instances()).put("firstAnswerMillis", deployed.firstAnswerMillis())
                .put("instancesReadyMillis", deployed.readyMillis()).put("killedNode", killed);
        recoveredMillis.ifPresent(millis -> json.put("instancesRecoveredMillis", millis));
        json.put("signatures", acknowledged.size()).put("lost", lost()).put("duplicates", duplicates())
                .put("pictures", pictures()).put("thumbnails", thumbnails()).put("requests", requests.sent())
                .put("visitorsStayedAway", stayedAway);
        requests.repeated().forEach(json.putArray("repeatedRequests")::add);
        requests.failed().forEach(json.putArray("failedRequests")::add);
        return json;
    }
}
