package io.lazuli.meter.project;

import io.lazuli.api.Resource;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.service.projects.Projects;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records when a project becomes the owner of a deployment or an account. The end of an ownership is not recorded, so usage
 * that is counted late stays with the last owner. It is thread-safe, and blocks.
 */
public final class OwnershipHistory implements PayerSource {

    /** A project's own account is created before the project. The next {@link #note} fills in the project's creation time. */
    private static final long NOT_YET_CREATED = -1;

    private final TenureStore stored;
    private final Supplier<Projects> projects;
    private final HourlyUsage usage;
    private final Clock clock;
    /** Changes on one node would fence each other. */
    private final Lock writing = new ReentrantLock();

    public OwnershipHistory(TenureStore stored, Supplier<Projects> projects, HourlyUsage usage, Clock clock) {
        this.stored = stored;
        this.projects = projects;
        this.usage = usage;
        this.clock = clock;
    }

    @Override
    public Payers noted() {
        if (!stored.isAvailable()) {
            return Payers.NONE;
        }
        return new Payers(stored.all(), existing());
    }

    @Override
    public Payers current() {
        Payers noted = noted();
        if (noted.equals(Payers.NONE)) {
            return noted;
        }
        Map<Resource, String> owned = Blocking.await(projects.get().ownership()).projects();
        List<Resource> missed = owned.keySet().stream()
                .filter(resource -> noted.named(owned.get(resource))
                        .filter(payer -> !payer.equals(noted.payerOf(resource.toString()))).isPresent())
                .toList();
        missed.forEach(this::note);
        return missed.isEmpty() ? noted : noted();
    }

    /** Begins a tenure, unless the resource's latest one is of the project that has it now. */
    public void note(Resource resource) {
        if (!stored.isAvailable()) {
            return;
        }
        String owner = resource.toString();
        List<Tenure> known = stored.of(owner);
        Payer latest = known.isEmpty() ? Payer.DEFAULT : known.getLast().payer();
        Blocking.await(projects.get().of(resource))
                .map(project -> new Payers(Map.of(), existing()).named(project).orElse(new Payer(project, NOT_YET_CREATED)))
                .filter(payer -> !payer.equals(latest)).ifPresent(payer -> {
                    if (latest.equals(new Payer(payer.project(), NOT_YET_CREATED))) {
                        Tenure begun = known.getLast();
                        replace(owner, known, known.size() - 1, new Tenure(payer, begun.fromMillis(), begun.usedBefore()));
                    } else {
                        replace(owner, known, known.size(), beginning(owner, payer, known));
                    }
                });
    }

    private Tenure beginning(String owner, Payer payer, List<Tenure> known) {
        long fromMillis = Math.max(clock.epochMillis(), known.isEmpty() ? 0 : known.getLast().fromMillis() + 1);
        Instant hour = Instant.ofEpochMilli(fromMillis).truncatedTo(ChronoUnit.HOURS);
        Map<String, BigInteger> used = new TreeMap<>();
        Blocking.await(usage.read(hour, hour.plus(1, ChronoUnit.HOURS), page -> page.stream()
                .filter(row -> row.key().owner().toString().equals(owner))
                .forEach(row -> used.merge(Tenure.counterOf(row.key()), row.quantity(), BigInteger::add))));
        return new Tenure(payer, fromMillis, used);
    }

    /** Keeps the first {@code kept} tenures, and appends {@code last}. */
    private void replace(String owner, List<Tenure> known, int kept, Tenure last) {
        List<Tenure> changed = Stream.concat(known.stream().limit(kept), Stream.of(last)).toList();
        writing.lock();
        try {
            // A concurrent write wins. If it is outdated, the next call of current() corrects it.
            stored.update(owner, present -> present.equals(known) ? changed : present);
        } finally {
            writing.unlock();
        }
    }

    private Set<Payer> existing() {
        return Blocking.await(projects.get().list()).stream().map(project -> new Payer(project.name(), project.createdAtMillis()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
