package io.lazuli.cli.demo;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.BackgroundRecording;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.CloudStarter;
import io.lazuli.cli.local.CloudStopper;
import io.lazuli.cli.local.Interruption;
import io.lazuli.cli.local.NodeLauncher;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.DurableFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prepares a cloud for a demonstration and puts everything away afterwards, also after Ctrl-C. */
@Command(name = "demo", description = {
    "Shows that the cloud loses nothing when a node dies.",
    "Starts three nodes, deploys the sample guestbook, lets visitors sign it, kills one node on the way, and checks that no"
            + " request has failed and that each signature is there exactly once.",
    "With a FILE it counts that file's words with the sample word-count instead, and compares the result with a plain count."})
public final class DemoCommand extends CloudCommand {

    static final int NODES = 3;
    private static final long START_TIMEOUT_MILLIS = 120_000;
    private static final long STOP_TIMEOUT_MILLIS = 30_000;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "A text file whose words are counted.")
    private Path file;

    @Option(names = "--keep", description = "Leave the cloud running afterwards.")
    private boolean keep;

    @Option(names = "--json", description = "Print the result as JSON, and what happens on standard error.")
    private boolean json;

    @Override
    public Integer call() {
        long begin = System.nanoTime();
        Path home = Path.of(System.getProperty("lazuli.home", "."));
        long lines = file == null ? 0 : linesWithText(file);
        CloudDirectory cloud = newDirectory();
        Thread cleanUp = new Thread(() -> putAway(cloud), "put-demo-away");
        Runtime.getRuntime().addShutdownHook(cleanUp);
        Console story = json ? console().besideResults() : console();
        Outcome proof;
        try {
            String task = file == null ? "runs a guestbook"
                    : "counts the words of " + file.getFileName() + " (" + lines + " lines with text)";
            story.print(story.bold("Lazuli") + " " + task + " on a cloud of three nodes, and kills one of them on the way.\n");
            CloudStarter starter = new CloudStarter(cloud, NodeLauncher.shipped(nodeEnvironment()), story::progress);
            int offset = PortPlan.freeOffset("127.0.0.1", NODES, 0)
                    .orElseThrow(() -> new CliException("there are not enough free ports for three nodes"));
            // The hook could not stop the cloud while the start holds its lock.
            Runtime.getRuntime().removeShutdownHook(cleanUp);
            CloudStarter.Result started = Interruption.guard(
                    () -> starter.start(OptionalInt.of(NODES), OptionalInt.of(offset), START_TIMEOUT_MILLIS), () -> putAway(cloud));
            Runtime.getRuntime().addShutdownHook(cleanUp);
            proof = file == null ? new GuestbookDemonstration(story, home, started).run()
                    : new Demonstration(story, home, started, file, lines).run();
            if (keep) {
                starter.start(OptionalInt.empty(), OptionalInt.empty(), START_TIMEOUT_MILLIS);
                new BackgroundRecording(cloud).startIfNeeded(story::note);
                if (proof instanceof GuestbookProof guestbook) {
                    story.print("Sign the guestbook yourself: " + story.bold(guestbook.deployed().url()));
                }
            }
            story.clearProgress();
        } finally {
            if (keep && !cloud.nodes().isEmpty()) {
                story.print("The cloud is still running. Look at it with: lazuli ps --data " + cloud.root()
                        + "\nStop it with: lazuli down --data " + cloud.root());
            } else {
                putAway(cloud);
            }
            Runtime.getRuntime().removeShutdownHook(cleanUp);
        }
        story.print("The whole demonstration took %.0f s.".formatted((System.nanoTime() - begin) / 1e9));
        if (json) {
            printJson(proof.json());
        }
        return proof.holds() ? 0 : 1;
    }

    /** A cloud that ends within a minute pays for the optimizing compiler and gains nothing. The owner's options come last. */
    private Map<String, String> nodeEnvironment() {
        Map<String, String> environment = new HashMap<>(options().environment());
        if (!keep && file == null) {
            environment.merge("LAZULI_NODE_OPTS", "-XX:TieredStopAtLevel=1", (owners, ours) -> ours + " " + owners);
        }
        return environment;
    }

    private CloudDirectory newDirectory() {
        if (options().givenData().isPresent()) {
            CloudDirectory cloud = new CloudDirectory(options().givenData().get());
            if (!cloud.nodes().isEmpty()) {
                throw new CliException("there is a cloud in " + cloud.root() + " already; the demonstration needs another --data, or none");
            }
            return cloud;
        }
        try {
            return new CloudDirectory(Files.createTempDirectory("lazuli-demo"));
        } catch (IOException e) {
            throw new CliException("cannot create a temporary directory: " + e.getMessage());
        }
    }

    private void putAway(CloudDirectory cloud) {
        console().progress("stopping the cloud");
        new CloudStopper(cloud, progress -> {}).stop(STOP_TIMEOUT_MILLIS);
        console().clearProgress();
        if (options().givenData().isPresent()) {
            return;
        }
        try {
            DurableFiles.deleteTree(cloud.root());
        } catch (IOException e) {
            console().note("could not delete " + cloud.root() + ": " + e.getMessage());
        }
    }

    private static long linesWithText(Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            TextEncoding.wide(file).ifPresent(encoding -> {
                throw new CliException(file + " is in " + encoding + "; save it as UTF-8");
            });
            long lines = reader.lines().filter(line -> !line.isBlank()).count();
            if (lines == 0) {
                throw new CliException(file + " has no text to count");
            }
            return lines;
        } catch (IOException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
    }
}
