package io.lazuli.cli.demo;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.demo.GuestbookClient.Entry;
import io.lazuli.cli.demo.GuestbookClient.Requests;
import io.lazuli.cli.demo.GuestbookProof.Deployed;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.CloudStarter;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Deploys the guestbook on a cloud that runs, lets visitors sign, kills a node, and compares the book with what was
 * acknowledged. The visitors know only the port that all nodes share.
 */
final class GuestbookDemonstration {

    private static final String DEPLOYMENT = "guestbook";
    private static final int INSTANCES = 8;
    private static final long STEP_TIMEOUT_MILLIS = 120_000;
    /** So many visitors sign before the kill, and again after the recovery. */
    private static final int CALM_SIGNATURES = 3 * Visitors.PER_SECOND;
    private static final long READ_INTERVAL_NANOS = 500_000_000;

    private final Console console;
    private final Path home;
    private final CloudStarter.Result cloud;
    private final AdminClient admin;
    private final Timeline timeline;
    private List<Instance> instances = List.of();

    GuestbookDemonstration(Console console, Path home, CloudStarter.Result cloud) {
        this.console = console;
        this.home = home;
        this.cloud = cloud;
        this.admin = CloudDirectory.admin(cloud.nodes(), "the demonstration");
        this.timeline = new Timeline(console);
    }

    GuestbookProof run() {
        timeline.started(cloud);
        long beginMillis = timeline.millis();
        admin.upload(UpdateApi.DEPLOY, new UpdateApi.Deploy(DEPLOYMENT, Change.NONE, null, null, null),
                home.resolve("samples/guestbook.jar"));
        URI url = url();
        // Java does not resolve *.localhost. The gateway serves every web role below this path, too.
        URI base = URI.create("http://127.0.0.1:" + url.getPort() + "/.lazuli/roles/" + DEPLOYMENT + "/web/");
        try (GuestbookClient client = new GuestbookClient(base, failure -> timeline.alarm("failed: " + failure))) {
            GuestbookProof proof = killWhileVisitorsSign(client, awaitDeployed(client, url, beginMillis));
            print(proof);
            return proof;
        }
    }

    private URI url() {
        return admin.call(DeploymentApi.SHOW, new OfDeployment(DEPLOYMENT)).roles().stream()
                .filter(role -> role.urls() != null).flatMap(role -> role.urls().stream()).findFirst().map(URI::create)
                .orElseThrow(() -> new CliException("the cloud has given the guestbook no address"));
    }

    private Deployed awaitDeployed(GuestbookClient client, URI url, long beginMillis) {
        boolean answers = await(client::answers, () -> "deploying the guestbook");
        long firstAnswerMillis = timeline.millis() - beginMillis;
        if (!answers) {
            lookAtInstances();
            throw new CliException(url + " does not answer: " + states());
        }
        timeline.step("guestbook deployed, first answer after %.1f s: %s".formatted(firstAnswerMillis / 1000.0, url));
        if (!await(() -> lookAtInstances() == INSTANCES, this::states)) {
            throw new CliException("the instances did not become ready: " + states());
        }
        long readyMillis = timeline.millis() - beginMillis;
        timeline.step("all %d instances ready after %.1f s: 5 web, 3 worker".formatted(INSTANCES, readyMillis / 1000.0));
        return new Deployed(url.toString(), INSTANCES, firstAnswerMillis, readyMillis);
    }

    private GuestbookProof killWhileVisitorsSign(GuestbookClient client, Deployed deployed) {
        LocalNode victim = cloud.nodes().stream().max(Comparator.comparing(node -> instancesOn(node).size())).orElseThrow();
        List<LocalNode> survivors = cloud.nodes().stream().filter(node -> !node.equals(victim)).toList();
        Recovery recovery = new Recovery(
                CloudDirectory.admin(survivors, "the demonstration"), DEPLOYMENT, INSTANCES, victim.id());
        Visitors visitors = new Visitors(client);
        try (visitors) {
            timeline.progress("the first visitor signs");
            visitors.start();
            timeline.step(Visitors.PER_SECOND + " visitors a second sign and read, some with a picture");
            awaitSignatures(visitors);
            timeline.kill(victim, "with " + String.join(", ", instancesOn(victim)));
            recovery.beginWithoutQueues();
            if (await(() -> recovery.instancesMillis().isPresent(), () -> signed(visitors) + ", replacing instances")) {
                timeline.step("all " + INSTANCES + " instances ready again, on " + survivors.size() + " nodes");
                awaitSignatures(visitors);
            }
        } finally {
            recovery.stop();
        }
        List<Entry> book = readWhenWorkersAreDone(client);
        timeline.step("the visitors have left, and the whole book is read\n");
        return new GuestbookProof(deployed, client.requests(), visitors.acknowledged(), book, victim.id(),
                recovery.instancesMillis(), visitors.stayedAway());
    }

    private void awaitSignatures(Visitors visitors) {
        int wanted = visitors.acknowledged().size() + CALM_SIGNATURES;
        await(() -> visitors.acknowledged().size() >= wanted, () -> signed(visitors));
    }

    private static String signed(Visitors visitors) {
        return visitors.acknowledged().size() + " have signed";
    }

    /** A message that a killed worker had received takes some seconds to come back. */
    private List<Entry> readWhenWorkersAreDone(GuestbookClient client) {
        long deadlineMillis = timeline.millis() + STEP_TIMEOUT_MILLIS;
        while (true) {
            Optional<List<Entry>> book = client.readAll();
            boolean done = book.isPresent() && book.get().stream().noneMatch(entry -> entry.thumbnail().equals("PENDING"));
            if (done || timeline.millis() > deadlineMillis) {
                return book.orElseThrow(() -> new CliException("the guestbook cannot be read"));
            }
            timeline.progress("waiting for the last thumbnails");
            LockSupport.parkNanos(READ_INTERVAL_NANOS);
        }
    }

    /** @return false if it did not happen in time */
    private boolean await(BooleanSupplier condition, Supplier<String> progress) {
        long deadlineMillis = timeline.millis() + STEP_TIMEOUT_MILLIS;
        while (!condition.getAsBoolean()) {
            if (timeline.millis() > deadlineMillis) {
                return false;
            }
            timeline.progress(progress.get());
            Processes.pause();
        }
        return true;
    }

    /** @return how many are ready */
    private long lookAtInstances() {
        instances = Lookup.unless(refusal -> refusal.status() == HttpURLConnection.HTTP_UNAVAILABLE,
                () -> admin.call(DeploymentApi.INSTANCES, ListInstances.of(DEPLOYMENT)).instances()).orElse(instances);
        return instances.stream().filter(instance -> instance.state().equalsIgnoreCase("Ready")).count();
    }

    private List<String> instancesOn(LocalNode node) {
        return instances.stream().filter(instance -> node.id().equals(instance.node()))
                .map(Instance::shortName).toList();
    }

    private String states() {
        return String.join(", ", instances.stream().map(instance -> String.join(
                " ", instance.shortName(), instance.state(), instance.lastError()).strip()).toList());
    }

    private void print(GuestbookProof proof) {
        Requests requests = proof.requests();
        console.print("Requests    %d sent, %d repeated on a new connection, %s".formatted(requests.sent(),
                requests.repeated().size(), verdict(requests.failed().isEmpty(), requests.failed().size() + " failed.")));
        if (proof.stayedAway() > 0) {
            console.print("            %d visitors stayed away while %d others waited for slow answers.".formatted(
                    proof.stayedAway(), Visitors.MAX_INSIDE));
        }
        console.print("Signatures  %d acknowledged, %d lost, %d twice. %s".formatted(
                proof.acknowledged().size(), proof.lost(), proof.duplicates(),
                verdict(proof.exactlyOnce(), proof.exactlyOnce() ? "Each is in the book exactly once." : "NOT EXACTLY ONCE.")));
        console.print("Pictures    %d acknowledged, %s".formatted(
                proof.pictures(), verdict(proof.thumbnails() == proof.pictures(), proof.thumbnails() + " thumbnails made.")));
        console.print("Recovery    from kill -9 of %s until all %d instances were ready again: %s.".formatted(
                proof.killed(), INSTANCES, Timeline.seconds(proof.recoveredMillis())));
    }

    private String verdict(boolean good, String text) {
        return good ? console.green(text) : console.red(text);
    }
}
