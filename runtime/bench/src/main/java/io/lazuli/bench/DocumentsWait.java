package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Uploads a burst of documents to the team site, and meanwhile single files into another folder of the same library. */
final class DocumentsWait implements WaitTrial {

    /** As in {@link SiteBenchmark}, the library has a tenth of its documents before the burst. */
    private static final int NEW_PER_EARLIER_DOCUMENT = 9;
    private static final Duration PAUSE_BETWEEN_FILES = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration FILE_TIMEOUT = Duration.ofMinutes(30);

    private record SingleFile(Duration listed, Duration found) {}

    private final WaitSide side;
    private SiteVisitor alice;
    private String site;
    private SiteLibrary library;

    DocumentsWait(WaitSide side) {
        this.side = side;
    }

    @Override
    public int rounds(int asked) {
        return 1;
    }

    /** The cloud lasts only for the round, because its database is still busy after a burst. */
    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(1);
        cloud.up();
        SiteLibrary.deploy(cloud);
        try (SiteVisitor owner = new SiteVisitor(cloud, SiteLibrary.DEPLOYMENT)) {
            alice = owner;
            site = alice.submit("/sites", "name=Sales");
            library = new SiteLibrary(cloud, site);
            int earlier = side.options.documents() / NEW_PER_EARLIER_DOCUMENT;
            library.addLetters(0, earlier);
            addSingleFile(0);
            return measure(earlier, side.options.documents());
        } catch (ExecutionException e) {
            throw new IOException("the burst has failed", e);
        } finally {
            cloud.remove();
        }
    }

    private List<WaitFigure> measure(int earlier, int count) throws IOException, InterruptedException, ExecutionException {
        FutureTask<SiteLibrary.Burst> running = new FutureTask<>(() -> library.addLetters(earlier, earlier + count));
        Thread.ofPlatform().daemon().start(running);
        List<SingleFile> files = new ArrayList<>();
        do {
            Thread.sleep(PAUSE_BETWEEN_FILES);
            files.add(addSingleFile(files.size() + 1));
        } while (!running.isDone());
        SiteLibrary.Burst burst = running.get();
        if (!alice.read(site + "/documents?folder=" + SiteLibrary.LETTERS)
                .contains(String.format(Locale.US, ">%,d document", earlier + count))) {
            throw new IOException("the folder's page does not count all documents");
        }
        String row = String.format(Locale.US, "%,d new documents of the team site: ", count);
        return List.of(WaitFigure.time(row + "uploaded", burst.uploaded()), WaitFigure.time(row + "listed", burst.listed()),
                WaitFigure.time(row + "found", burst.found()),
                slowest("listed", files.stream().map(SingleFile::listed)),
                slowest("found", files.stream().map(SingleFile::found)));
    }

    private static WaitFigure slowest(String stage, Stream<Duration> times) {
        return WaitFigure.time("the slowest single file meanwhile: " + stage, Collections.max(times.toList()));
    }

    /** The search is for a word that only its text has. Later files sort first, so they are on the folder's first page. */
    private SingleFile addSingleFile(int number) throws IOException, InterruptedException {
        String name = "Note-" + number + ".txt";
        String word = "memo" + number + "x";
        long startNanos = System.nanoTime();
        library.put(name, word);
        return new SingleFile(awaitOnPage(site + "/documents?descending=true", name, startNanos),
                awaitOnPage("/search?q=" + word, name, startNanos));
    }

    private Duration awaitOnPage(String page, String name, long startNanos) throws IOException, InterruptedException {
        while (!alice.read(page).contains(name)) {
            if (System.nanoTime() - startNanos > FILE_TIMEOUT.toNanos()) {
                throw new IOException(page + " does not show " + name + " after " + FILE_TIMEOUT);
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
