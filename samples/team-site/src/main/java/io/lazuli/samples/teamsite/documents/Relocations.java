package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.FileTrail.Found;
import io.lazuli.samples.teamsite.documents.FileTrail.Outcome;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Brings documents to where their files are now, or into the bin. {@link Catalog} has the locks. */
@Service
final class Relocations {

    /** Of documents that each take the path of the next. Those behind go into the bin until their own change is seen. */
    private static final int MAX_CHAIN = 64;

    private final Storage storage;
    private final Documents documents;
    private final Entries entries;
    private final Intents intents;
    private final People people;
    private final Clock clock;

    Relocations(Storage storage, Documents documents, Entries entries, Intents intents, People people, Clock clock) {
        this.storage = storage;
        this.documents = documents;
        this.entries = entries;
        this.intents = intents;
        this.people = people;
        this.clock = clock;
    }

    /** What has become of these documents, and of those whose paths they take. It leaves out what stays as it is. */
    Map<Document, Outcome> plan(Site site, Collection<Document> first, FileTrail trail) {
        Map<Document, Outcome> plan = new LinkedHashMap<>();
        Queue<Document> open = new ArrayDeque<>(first);
        while (!open.isEmpty() && plan.size() < MAX_CHAIN) {
            Document document = open.remove();
            // Two readings of one document differ if its text was read in between.
            if (plan.keySet().stream().noneMatch(document::isSameAs)) {
                Outcome outcome = trail.follow(document);
                plan.put(document, outcome);
                if (outcome instanceof Found found) {
                    documents.at(site, found.file().path()).ifPresent(open::add);
                }
            }
        }
        plan.entrySet().removeIf(entry -> switch (entry.getValue()) {
            case Found found -> found.steps().isEmpty();
            case FileTrail.BeingSaved saving -> true;
            case FileTrail.Gone gone -> entry.getKey().deleted();
        });
        return plan;
    }

    /** The paths whose entries a plan changes. */
    static Stream<String> pathsOf(Map<Document, Outcome> plan) {
        return plan.entrySet().stream().flatMap(entry -> entry.getValue() instanceof Found found
                ? Stream.of(entry.getKey().path(), found.file().path()) : Stream.of(entry.getKey().path()));
    }

    /** Of two documents that lead to one file, the older gets it. The other was a draft, or the first half of a slow move. */
    void apply(Site site, Map<Document, Outcome> plan, FileTrail trail) {
        Map<String, Runnable> arrivals = new LinkedHashMap<>();
        for (Document document : plan.keySet().stream().sorted(Comparator.comparing(Document::id)).toList()) {
            if (plan.get(document) instanceof FileTrail.Gone gone) {
                discard(site, document, gone.author());
            } else if (plan.get(document) instanceof Found found) {
                String path = found.file().path();
                Optional<Document> holder = documents.at(site, path).filter(other -> other.file().equals(found.file()));
                if (arrivals.containsKey(path) || holder.filter(other -> other.id() < document.id()).isPresent()) {
                    discard(site, document, found.steps().getLast().author());
                    continue;
                }
                // A copy that is not finished, and any later change, bring a message of their own.
                Library.of(storage, site).find(path)
                        .filter(blob -> blob.isWhole() && blob.provenance().file().equals(found.file()))
                        .ifPresent(blob -> {
                            entries.vacate(document);
                            arrivals.put(path, () -> arrive(site, document, found, blob, trail));
                        });
            }
        }
        arrivals.forEach((path, arrival) -> {
            documents.at(site, path).ifPresent(other -> discard(site, other, ""));
            arrival.run();
        });
    }

    private void discard(Site site, Document document, String author) {
        if (!document.deleted()) {
            entries.discard(site, document, people.actorOf(author), "");
        }
    }

    private void arrive(Site site, Document document, Found found, Blob blob, FileTrail trail) {
        String path = found.file().path();
        if (document.deleted() && document.deletedAt().toInstant().isAfter(clock.instant().minus(FileTrail.SAVE_BY_RENAME))) {
            entries.pardon(document);
        }
        found.steps().forEach(
                step -> entries.leave(document, step.left().provenance().file(), step.saved() ? "" : step.left().etag()));
        Optional<FileTrail.Step> move = found.steps().reversed().stream().filter(step -> !step.saved()).findFirst();
        if (move.isEmpty() || path.equals(document.path())) {
            entries.relocate(site, document, path);
        } else {
            Optional<Intent> intent = intents.takeMove(BlobPaths.key(site, path), document.id());
            Actor mover = intent.map(Intent::actor).orElseGet(() -> people.actorOf(move.get().author()));
            entries.move(site, document, path, mover, intent.filter(Intent::quiet).isPresent());
        }
        Change change = Change.between(document, blob, () -> found.steps().stream().anyMatch(FileTrail.Step::saved)
                || Stream.concat(Stream.of(path), found.steps().stream().map(step -> step.left().path()))
                        .anyMatch(passed -> trail.history(passed).hasOverwritten(document.writtenAt().toInstant())));
        // Explorer and Finder first create an empty file, and then send its content.
        String verb = blob.size() == 0 && found.steps().getLast().saved() ? "" : "changed";
        entries.update(site, documents.require(site, document.id()), blob, change,
                () -> new Entries.Credit(people.actorOf(blob.provenance().author()), verb));
    }
}
