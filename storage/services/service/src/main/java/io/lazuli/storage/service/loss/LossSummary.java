package io.lazuli.storage.service.loss;

import io.lazuli.api.storage.LostBlobApi;
import io.lazuli.storage.partition.blob.service.LostBlob;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a search for lost blobs has found. It has no names, because the readers of all projects see its warning.
 *
 * @param complete whether all rows were read
 */
record LossSummary(long goneBlobs, long unreachableBlobs, boolean complete) {

    static final LossSummary CLEAN = new LossSummary(0, 0, true);

    private static final Pattern STORED = Pattern.compile("gone=(\\d{1,18}) unreachable=(\\d{1,18}) complete=(true|false)");
    private static final int MAX_NAMED_AWAY = 10;

    /** A text of another form counts as an incomplete search. */
    static LossSummary parse(String text) {
        Matcher fields = STORED.matcher(text);
        if (!fields.matches()) {
            return CLEAN.incomplete();
        }
        return new LossSummary(Long.parseLong(fields.group(1)), Long.parseLong(fields.group(2)), fields.group(3).equals("true"));
    }

    String stored() {
        return "gone=" + goneBlobs + " unreachable=" + unreachableBlobs + " complete=" + complete;
    }

    LossSummary plus(LostBlobSearch.Page page) {
        long gone = page.blobs().stream().filter(LostBlob::gone).count();
        return new LossSummary(
                goneBlobs + gone, unreachableBlobs + page.blobs().size() - gone, complete && page.unread().isEmpty());
    }

    LossSummary incomplete() {
        return new LossSummary(goneBlobs, unreachableBlobs, false);
    }

    long blobs() {
        return goneBlobs + unreachableBlobs;
    }

    /** @param away the nodes and disks that are away now */
    Optional<String> warning(List<String> away) {
        if (blobs() == 0) {
            return complete ? Optional.empty() : Optional.of("the search for lost bytes cannot read the rows of all blobs;"
                    + " start the nodes that are away, and run 'lazuli blob lost', which names the containers");
        }
        String count = (complete ? "" : "at least ") + blobs() + (blobs() == 1 ? " blob" : " blobs");
        String advice = "; list the blobs with 'lazuli blob lost'";
        if (goneBlobs > 0) {
            return Optional.of(LostBlobApi.WARNING_PREFIX + (unreachableBlobs > 0 ? "gone or unreachable" : "gone") + " in "
                    + count + advice + ", then bring back the old disks, or restore or delete the blobs");
        }
        String problem = LostBlobApi.WARNING_PREFIX + "unreachable in " + count;
        if (away.isEmpty()) {
            return Optional.of(problem + " as of the last search, which is repeated now that all nodes answer" + advice);
        }
        String names = away.stream().limit(MAX_NAMED_AWAY).collect(Collectors.joining(", "))
                + (away.size() > MAX_NAMED_AWAY ? " and others" : "");
        return Optional.of(problem + ", while " + names + (away.size() == 1 ? " is" : " are") + " away" + advice
                + ", and bring back what is away");
    }
}
