package io.lazuli.fabric.volume;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the records of a deployment follow its roles when these begin or cease to share. A volume that changes hands keeps its
 * id, its directory and its snapshots. Of several with files none is chosen. Pure.
 */
public final class Regrouping {

    /** Begins the reason of a volume for which a person has to choose. */
    public static final String CONFLICT = "no volume is merged or hidden by a guess: ";
    /** The reason of a volume whose record is about to be there. */
    public static final String PENDING = "waiting until its volumes have changed hands";

    /**
     * @param volumes the records after the next step
     * @param unsettled why a volume must be neither used nor created yet, by its full name
     */
    public record Result(List<Volume> volumes, Map<String, String> unsettled) {

        /** The first choice that a person has to make. */
        public Optional<String> conflict() {
            return unsettled.values().stream().filter(reason -> reason.startsWith(CONFLICT)).findFirst();
        }
    }

    private final VolumeLayout layout;
    private final Map<String, Volume> byId = new LinkedHashMap<>();
    private final Map<String, String> unsettled = new TreeMap<>();

    private Regrouping(VolumeLayout layout, List<Volume> records) {
        this.layout = layout;
        records.forEach(this::put);
    }

    /** @param records all of the deployment. Of their snapshots the newest is enough to tell whether anything changes */
    public static Result of(VolumeLayout layout, List<Volume> records) {
        Regrouping step = new Regrouping(layout, records);
        layout.sharedNames().forEach(step::share);
        step.volumes(volume -> volume.wasShared() && !volume.isDeclaredIn(layout)).forEach(step::handOver);
        step.volumes(volume -> true).forEach(step::label);
        return new Result(List.copyOf(step.byId.values()), step.unsettled);
    }

    /** Whether it has files, as far as its record tells. A held one may have got its first in the last seconds. */
    public static boolean hasFiles(Volume volume) {
        return volume.usage().usedBytes() > 0 || !volume.history().uploads().isEmpty()
                || volume.newest().filter(newest -> newest.root().entries() > 0).isPresent();
    }

    private void share(String name) {
        InstanceKey group = InstanceKey.ofGroup(layout.deployment());
        setAsideThoseOfUndoneUpdate(candidatesFor(name));
        List<Volume> candidates = candidatesFor(name);
        List<Volume> filled = candidates.stream().filter(Regrouping::hasFiles).toList();
        if (filled.size() > 1) {
            unsettled.put(group + "/" + name, CONFLICT + "the shared volume '" + name + "' could be "
                    + filled.stream().map(Volume::fullName).collect(Collectors.joining(" or "))
                    + ", and each has files. Keep one: stop the deployment, copy what you need with 'lazuli volume get' and"
                    + " 'put', and remove the others with 'lazuli volume delete'. Or share under another name");
            return;
        }
        if (candidates.stream().allMatch(Volume::isShared)) {
            return;
        }
        unsettled.put(group + "/" + name, PENDING);
        Volume chosen = (filled.isEmpty() ? candidates : filled).getFirst();
        List<Volume> others = candidates.stream().filter(other -> !other.equals(chosen)).toList();
        if (others.stream().anyMatch(other -> other.home().isHeld())) {
            // Only the last snapshot proves that a volume is empty.
            others.forEach(other -> put(other.withHome(other.home().movingTo(""))));
            return;
        }
        others.forEach(other -> put(hasNeverHadFiles(other) ? VolumeDisposal.deleted(other) : other.setAside()));
        if (!chosen.isShared()) {
            put(chosen.withInstance(group).withSharing(new Volume.Sharing(true, List.of(), chosen.instance().toString(), false)));
        }
    }

    /** An update that is undone may have given volumes to members, who return to the shared one. */
    private void setAsideThoseOfUndoneUpdate(List<Volume> candidates) {
        if (candidates.stream().anyMatch(Volume::isShared)) {
            candidates.stream().filter(own -> !own.isShared() && own.owner().version() > layout.version())
                    .forEach(own -> put(own.setAside()));
        }
    }

    /** The volume that is or just was shared, and those of its members. If these are empty, also those that no role has. */
    private List<Volume> candidatesFor(String name) {
        List<String> members = namesOfMembers(name);
        List<Volume> named = volumes(volume -> volume.mount().name().equals(name)).stream()
                .sorted(Comparator.comparing((Volume volume) -> !volume.isShared()).thenComparing(Volume::instance)).toList();
        boolean exists = named.stream().anyMatch(Volume::isShared);
        Predicate<Volume> ofMembers = volume -> volume.isShared() || members.contains(volume.instance().role())
                || (!exists && volume.wasShared() && !volume.sharing().orElseThrow().unused() && !volume.isDeclaredIn(layout));
        boolean found = named.stream().filter(ofMembers).anyMatch(volume -> volume.isShared() || hasFiles(volume));
        return named.stream().filter(ofMembers.or(volume -> !found && !volume.isDeclaredIn(layout))).toList();
    }

    /** A node that has lost it by a failover may still bring files. */
    private static boolean hasNeverHadFiles(Volume volume) {
        return volume.home().token().isEmpty() && volume.home().directories().size() <= 1
                && volume.history().snapshots().stream().allMatch(snapshot -> snapshot.root().entries() == 0);
    }

    /** Gives a volume that is no longer shared to the instance that names it and has none. */
    private void handOver(Volume volume) {
        String name = volume.mount().name();
        Volume.Sharing noted = volume.sharing().orElse(Volume.Sharing.NONE);
        List<InstanceKey> taken = byId.values().stream().filter(other -> !other.isDeleted() && other.mount().name().equals(name))
                .map(Volume::instance).toList();
        List<InstanceKey> free = layout.ownersOf(name).stream().filter(owner -> !taken.contains(owner)).toList();
        List<InstanceKey> ofNewRoles =
                free.stream().filter(owner -> taken.stream().noneMatch(other -> other.role().equals(owner.role()))).toList();
        List<InstanceKey> heirs = Stream.of(
                        free.stream().filter(owner -> owner.toString().equals(noted.formerOwner())).toList(),
                        ofNewRoles.stream().filter(owner -> noted.users().contains(owner.role())).toList(),
                        ofNewRoles.stream().filter(owner -> !noted.unused()).toList())
                .filter(some -> !some.isEmpty()).findFirst().orElse(List.of());
        if (heirs.size() > 1 && hasFiles(volume)) {
            heirs.forEach(heir -> unsettled.put(heir + "/" + name, CONFLICT + volume.fullName() + " has files, and could go to "
                    + heirs.stream().map(InstanceKey::toString).collect(Collectors.joining(" or "))
                    + ". Let them share it, or first deploy a version in which only one instance has the volume '" + name + "'"));
        } else if (!heirs.isEmpty()) {
            InstanceKey heir = heirs.getFirst();
            unsettled.put(heir + "/" + name, PENDING);
            put(volume.withInstance(heir).withSharing(new Volume.Sharing(false, List.of(heir.role()), "", false)));
        }
    }

    private void label(Volume volume) {
        Volume.Sharing noted = volume.sharing().orElse(Volume.Sharing.NONE);
        String name = volume.mount().name();
        if (!volume.isDeclaredIn(layout)) {
            boolean awaited = layout.updating() || unsettled.keySet().stream().anyMatch(other -> other.endsWith("/" + name));
            put(volume.withSharing(new Volume.Sharing(volume.isShared(), noted.users(), noted.formerOwner(),
                    volume.wasShared() && (noted.unused() || !awaited))));
        } else if (volume.isShared()) {
            put(volume.withMount(layout.members(name).getFirst().mount())
                    .withSharing(new Volume.Sharing(true, namesOfMembers(name), noted.formerOwner(), false)));
        } else {
            put(volume.withSharing(
                    new Volume.Sharing(layout.role(volume.instance().role()).orElseThrow().inGroup(), noted.users(), "", false)));
        }
    }

    private List<String> namesOfMembers(String volume) {
        return layout.members(volume).stream().map(member -> member.role().name()).sorted().toList();
    }

    private List<Volume> volumes(Predicate<Volume> wanted) {
        return byId.values().stream().filter(volume -> !volume.isDeleted() && !layout.roles().isEmpty()
                && volume.mayBelongTo(layout.project(), layout.createdAtMillis())).filter(wanted).toList();
    }

    private void put(Volume volume) {
        byId.put(volume.id(), volume);
    }
}
