package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.destination.Destination.Listed;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Renewal;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells other runs that this one is under way: the file {@code locks/PURPOSE-RUN-MACHINE-PID}. It is empty, so that a full disk
 * can take it, and is written again and again. Only the destination's clock says how old a lock is.
 */
final class RunLock implements AutoCloseable {

    static final Duration LEASE = Duration.ofMinutes(5);
    private static final Pattern FILE = Pattern.compile("locks/([a-z]+)-([0-9a-f]{16})-([0-9a-f]{16})-([0-9]{1,18})");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String MACHINE = machine();

    enum Purpose {
        BACKUP, VERIFY, RESTORE, REMOVAL;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param purpose a word, which a later version may have added */
    record Holder(String purpose, String run) {}

    /** @param now by the destination's clock */
    record Others(List<Holder> holders, Instant now) {}

    private final Destination destination;
    private final String run = newRun();
    private final String file;
    private final Renewal renewal;

    /** A restore and a check go on without a lock where they may only read. */
    RunLock(RunContext context, Purpose purpose) {
        destination = context.destination();
        file = "locks/" + purpose.word() + "-" + run + "-" + MACHINE + "-" + ProcessHandle.current().pid();
        try {
            write();
        } catch (BackupException e) {
            if (purpose == Purpose.BACKUP || purpose == Purpose.REMOVAL || Thread.currentThread().isInterrupted()) {
                Interrupts.cleanUp(() -> destination.delete(file));
                throw e;
            }
        }
        renewal = new Renewal(context.tuning().renewalPeriod(), this::write);
    }

    /** 16 hex digits. */
    static String newRun() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    /** The runs that are under way besides this one. Deletes the locks of those that have died. */
    Others others() {
        write();
        List<Listed> locks = destination.list("locks");
        Instant now = locks.stream().filter(lock -> lock.name().equals(file)).map(Listed::modified).findAny()
                .orElse(Instant.EPOCH);
        List<Holder> holders = new ArrayList<>();
        for (Listed lock : locks) {
            Matcher name = FILE.matcher(lock.name());
            if (!name.matches() || lock.name().equals(file)) {
                continue;
            }
            boolean hasEnded = name.group(3).equals(MACHINE) && ProcessHandle.of(Long.parseLong(name.group(4))).isEmpty();
            if (hasEnded || lock.modified().plus(LEASE).isBefore(now)) {
                destination.delete(lock.name());
            } else {
                holders.add(new Holder(name.group(1), name.group(2)));
            }
        }
        return new Others(holders, now);
    }

    String run() {
        return run;
    }

    @Override
    public void close() {
        renewal.close();
        Interrupts.cleanUp(() -> destination.delete(file));
    }

    private void write() {
        destination.write(file, new byte[0]);
    }

    /** The same for processes that can see each other. Where that is not known, no other process has the same. */
    private static String machine() {
        try {
            String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
            Path namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
            return Sha256.of(boot + namespace + System.getProperty("user.name")).substring(0, 16);
        } catch (IOException notLinux) {
            return newRun();
        }
    }
}
