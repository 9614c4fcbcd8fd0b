package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.database.copy.CopyEnvironment;
import io.lazuli.database.copy.CopyReconciler;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Report;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A storage node with the real reconciler of a copy, and a disk in memory. */
final class ModelNode implements CopyEnvironment {

    /** Ends a step as the death of the process does. */
    private static final class Crash extends Error {}

    record Disk(Optional<CopyRecord> record, List<ModelServer.Entry> log, boolean hasData, boolean foreign) {
        static final Disk EMPTY = new Disk(Optional.empty(), List.of(), false, false);
    }

    final String name;
    final ModelServer server;
    boolean up = true;
    boolean paused;
    boolean readOnly;
    /** Nodes reach each other on the same side of a partition. The supervisor is on side 0. */
    int side;
    Report.Intent intent = Report.Intent.STAYS;
    DiskPressure pressure = DiskPressure.AMPLE;
    List<String> extensions = List.of();
    /** As it was before the last start. */
    Disk olderDisk = Disk.EMPTY;
    /** Whether its present primary has ever had a route, by which clients could connect. */
    boolean hasClients;

    private final World world;
    private Optional<CopyRecord> record = Optional.empty();
    private Optional<CopyReconciler> reconciler = Optional.empty();
    private Optional<Order> order = Optional.empty();
    private boolean stepping;

    ModelNode(World world, String name) {
        this.world = world;
        this.name = name;
        this.server = new ModelServer(world, this);
    }

    boolean isReachable() {
        return up && !paused && side == 0;
    }

    /** Unlike an agent, it leaves it to the reconciler to ignore old orders. */
    void receive(Order next) {
        if (reconciler.isPresent() || next.state().wantsCopyOn(name)) {
            order = Optional.of(next);
        }
    }

    void step() {
        if (!up || paused || stepping) {
            return;
        }
        stepping = true;
        try {
            if (reconciler.isEmpty()) {
                olderDisk = new Disk(record, List.copyOf(server.log), server.hasData, server.foreign);
                reconciler = CopyReconciler.open(this, order, definition -> server);
            } else if (order.filter(reconciler.get()::isDismissedBy).isPresent()) {
                restartWith(Disk.EMPTY);
            } else {
                reconciler.get().step(order);
            }
        } catch (Crash crash) {
            die(world.random.nextBoolean());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            stepping = false;
        }
    }

    /** Within a step the node may die, or stand still while the rest of the world goes on. */
    void mayBeDisturbed() {
        if (!server.isPrimary()) {
            hasClients = false;
        }
        if (world.stormy && world.random.nextInt(400) == 0) {
            world.trace(name + " is disturbed within a step");
            if (world.random.nextBoolean()) {
                throw new Crash();
            }
            paused = true;
            world.run(world.random.nextInt(8_000));
            paused = false;
        }
    }

    /** @param withServer otherwise that goes on as an orphan */
    void die(boolean withServer) {
        up = false;
        reconciler = Optional.empty();
        order = Optional.empty();
        intent = Report.Intent.STAYS;
        if (withServer) {
            server.kill();
        }
    }

    void restartWith(Disk disk) {
        die(true);
        record = disk.record();
        server.log.clear();
        server.log.addAll(disk.log());
        server.hasData = disk.hasData();
        server.foreign = disk.foreign();
        up = true;
    }

    @Override
    public Optional<CopyRecord> load() {
        return record;
    }

    @Override
    public void save(CopyRecord next) throws IOException {
        if (readOnly) {
            throw new IOException("Read-only file system");
        }
        mayBeDisturbed();
        record = Optional.of(next);
        mayBeDisturbed();
    }

    @Override
    public boolean hasRoomFor(long sizeBytes) {
        return pressure == DiskPressure.AMPLE;
    }

    @Override
    public Report.Host host() {
        return new Report.Host(name, intent, pressure);
    }

    @Override
    public void publish(Definition definition, Report report) {
        assertFalse(report.problem().contains("Exception"), report.problem());
        if (!hasClients && server.isPrimary() && report.lead().filter(Report.Lead::serving).isPresent()) {
            hasClients = true;
            // What its first reader sees must never vanish.
            world.acknowledged(server.log);
        }
        world.report(this, report.on(host(), server.checkup()));
    }

    @Override
    public String randomWord() {
        return "w" + world.nextNumber();
    }

    @Override
    public long nowMillis() {
        return world.nowMillis;
    }

    @Override
    public void note(String text) {
        world.trace(name + " " + text);
    }
}
