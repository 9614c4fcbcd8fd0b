package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The office's day while a node is killed, and its evening in a new cloud. It ends the office's nodes. */
abstract class FaultyDayTests extends OfficeDayTests {

    private static final Duration TICK = Duration.ofMillis(250);
    private static final int TICKS_OF_UPLOAD = 4;
    private static final int TICKS_AFTER_HEALING = 8;

    private final AtomicInteger ticks = new AtomicInteger();
    private final List<CompletableFuture<?>> requests = new CopyOnWriteArrayList<>();
    private final AtomicLong slowestNanos = new AtomicLong();

    private String ledger;
    private TestLibrary scans;

    @Test
    void aKilledNodeLosesNothingAndABackupBringsAllOfItBack(@TempDir Path home) throws IOException {
        Cloud cloud = office.cloud();
        if (!cloud.command("database", "show", office.deployment(), "--json").json().path("primary").asText()
                .equals(Clouds.OLDEST)) {
            cloud.command("database", "switchover", office.deployment(), "--to", Clouds.OLDEST);
        }
        String accounts = newSite("Accounts");
        ledger = newList(accounts, "Ledger");
        scans = new TestLibrary(office, accounts);
        live("Orchard", this::killUnderLoad);
        checkTheEvening(bob, eve);
        checkTheLoad(ada);

        String waiting = bob.submit(orders + "/rows", fieldsOf(orders).get(0), "Heating", fieldsOf(orders).get(1), "900");
        Await.until("Ada is asked", () -> ada.read(waiting).contains("Your approval is needed"));
        String passphrase = Files.writeString(home.resolve("passphrase"), "correct horse").toString();
        String backups = home.resolve("backups").toString();
        cloud.command("backup", backups, "--passphrase-file", passphrase);
        office.closePages();
        cloud.nodeIds().stream().skip(1).forEach(cloud::kill);

        try (Cloud fresh = Office.startCloud(1, home.resolve("ca"))) {
            fresh.command("restore", backups, "--passphrase-file", passphrase);
            fresh.command("start", office.deployment());
            fresh.command("workflow", "hub", "resume", "--deployment", office.deployment());
            Office restored = office.on(fresh);
            Page page = restored.ada().open(waiting);
            button(page, "Approve").click();
            Await.until("the rule goes on", () -> restored.ada().read(waiting).contains("The rule “Large orders”"));
            restored.ada().submit(waiting + "/delete");
            checkTheEvening(restored.bob(), restored.eve());
            checkTheLoad(restored.ada());
            assertEquals(201, restored.drive(bob, "PUT", containerOf(site) + "/Next day.txt", "Hello").statusCode());
            assertEquals(403, restored.drive(eve, "GET", containerOf(site) + "/Next day.txt", "").statusCode());
            Await.until("the catalog goes on", () -> restored.bob().read(site + "/documents").contains("Next day.txt"));
            office.closePages();
        }
    }

    /**
     * Kills the node with the database's primary and the cloud's controller, and returns at once. Rows, uploads and a stranger
     * come at a constant rate, until some time after the first of the later requests has been answered.
     */
    private void killUnderLoad() {
        String title = fieldsOf(ledger).getFirst();
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
        AtomicInteger lastTick = new AtomicInteger(Integer.MAX_VALUE);
        AtomicInteger killedAtTick = new AtomicInteger(Integer.MAX_VALUE);
        CompletableFuture<Void> over = new CompletableFuture<>();
        requests.add(over);
        clock.scheduleAtFixedRate(() -> {
            int tick = ticks.getAndIncrement();
            send(() -> {
                ada.submit(ledger + "/rows", title, "Entry " + tick);
                if (tick > killedAtTick.get()) {
                    lastTick.compareAndSet(Integer.MAX_VALUE, ticks.get() + TICKS_AFTER_HEALING);
                }
            });
            send(() -> assertEquals(404, eve.get(ledger).status()));
            if (tick % TICKS_OF_UPLOAD == 0) {
                send(() -> scans.upload("Scan " + tick + ".dat", "content " + tick));
            }
            if (tick >= lastTick.get() || TICK.multipliedBy(tick).compareTo(Await.PATIENCE) > 0) {
                clock.shutdown();
                over.complete(null);
            }
        }, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
        Await.until("the load has begun", () -> ticks.get() > TICKS_OF_UPLOAD);
        office.cloud().kill(Clouds.OLDEST);
        killedAtTick.set(ticks.get());
    }

    private void send(Runnable request) {
        long startNanos = System.nanoTime();
        requests.add(CompletableFuture.runAsync(request, Thread::startVirtualThread)
                .thenRun(() -> slowestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max)));
    }

    private void checkTheLoad(Visitor owner) {
        requests.getFirst().join();
        requests.forEach(CompletableFuture::join);
        List<String> rows = owner.get(ledger + "/export?format=CSV").succeeded().all("Entry (\\d+)");
        assertEquals(IntStream.range(0, ticks.get()).boxed().toList(), rows.stream().map(Integer::valueOf).sorted().toList());
        List<String> files = IntStream.rangeClosed(1, Math.ceilDiv(ticks.get(), 100)).boxed()
                .flatMap(page -> owner.get(scans.at("", "") + "&page=" + page)
                        .all("<th scope=\"row\"><a href=\"([^\"]*/\\d+)\"").stream()).distinct().toList();
        assertEquals(IntStream.range(0, ticks.get()).filter(tick -> tick % TICKS_OF_UPLOAD == 0)
                .mapToObj(tick -> "content " + tick).toList(),
                files.stream().map(file -> owner.read(file + "/download")).toList());
        System.out.printf(Locale.ROOT, "%d rows and %d uploads around the kill are there once; the slowest request took %.1f s%n",
                rows.size(), files.size(), slowestNanos.get() / 1e9);
    }
}
