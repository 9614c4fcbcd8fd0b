package io.lazuli.fabric.api;

import io.lazuli.api.fabric.Deployment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Moves the changes of blobs into the queues of the roles that take them. */
public interface BlobFeeds {

    /** For a fabric without storage. */
    BlobFeeds NONE = new BlobFeeds() {
        @Override
        public Behavior<Wanted> keeper() {
            return Behaviors.ignore();
        }

        @Override
        public CompletionStage<Deployment.Blobs> status(BlobFeed feed) {
            return CompletableFuture.completedStage(new Deployment.Blobs(feed.source(), feed.queue()));
        }
    };

    /**
     * All feeds of the cloud.
     *
     * @param superseded whether another controller has taken over; nothing is read or deleted then
     */
    record Wanted(List<BlobFeed> feeds, boolean superseded) {}

    /** A child of the controller. */
    Behavior<Wanted> keeper();

    /** It does not fail. Figures that cannot be read in time are left out. */
    CompletionStage<Deployment.Blobs> status(BlobFeed feed);
}
