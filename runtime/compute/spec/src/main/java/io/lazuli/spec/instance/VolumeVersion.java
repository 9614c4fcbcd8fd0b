package io.lazuli.spec.instance;

/**
 * The version of its deployment for which an instance or a {@code before-update} run uses its volumes. A node takes a snapshot
 * before another version starts on a volume. It may change while a copy runs.
 *
 * @param number 0 without volumes, and for other runs
 * @param dataOfVersion of {@code rollback --with-data}: the volumes first return to the state in which that version left them.
 *     Otherwise it is 0
 * @param awaitsJobs whether the instance must not start yet, because {@code before-update} jobs use its volumes first. A member
 *     of a group also waits so for the roles that it depends on
 * @param awaitsRuns whether the snapshot before this version waits until all runs on the volumes have ended
 */
public record VolumeVersion(int number, int dataOfVersion, boolean awaitsJobs, boolean awaitsRuns) {

    public static final VolumeVersion NONE = new VolumeVersion(0, 0, false);

    public VolumeVersion(int number, int dataOfVersion, boolean awaitsJobs) {
        this(number, dataOfVersion, awaitsJobs, false);
    }

    /** The same for an instance that must not start yet. */
    public VolumeVersion held() {
        return new VolumeVersion(number, dataOfVersion, true, awaitsRuns);
    }
}
