package io.lazuli.cli.diagnosis;

import java.util.ArrayList;
import java.util.List;

/** The name of one check of the doctor. Scripts depend on the labels. A {@link ServiceCheck} brings its own. */
public record Check(String label) {

    public static final Check NODES = new Check("nodes");
    public static final Check START = new Check("start");
    public static final Check COPIES = new Check("copies");
    public static final Check CLOCKS = new Check("clocks");
    public static final Check DISK_SPEED = new Check("disk-speed");
    public static final Check DISK_ROOM = new Check("disk-room");
    public static final Check PORTS = new Check("ports");
    public static final Check JDK = new Check("jdk");
    public static final Check FILES = new Check("files");
    public static final Check MEMORY = new Check("memory");
    public static final Check SIZING = new Check("sizing");
    public static final Check GROUPS = new Check("groups");
    public static final Check CONFIGURATION = new Check("configuration");
    public static final Check VERSIONS = new Check("versions");
    public static final Check CERTIFICATES = new Check("certificates");
    public static final Check ACCESS = new Check("access");
    public static final Check ISOLATION = new Check("isolation");
    public static final Check WARNINGS = new Check("warnings");
    public static final Check WORK = new Check("work");

    /** All checks in the order of the output. */
    static List<Check> inOrder(List<Check> ofServices) {
        List<Check> order = new ArrayList<>(List.of(NODES, START, COPIES, CLOCKS, DISK_SPEED, DISK_ROOM, PORTS, JDK, FILES,
                MEMORY, SIZING, GROUPS, CONFIGURATION, VERSIONS, CERTIFICATES));
        order.addAll(ofServices);
        // The released output has the isolation right after the access, among the checks of services.
        order.add(order.contains(ACCESS) ? order.indexOf(ACCESS) + 1 : order.size(), ISOLATION);
        order.addAll(List.of(WARNINGS, WORK));
        // A service may add its findings to a central check.
        return order.stream().distinct().toList();
    }
}
