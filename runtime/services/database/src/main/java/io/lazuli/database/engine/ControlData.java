package io.lazuli.database.engine;

import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What {@code pg_controldata} tells of a data directory.
 *
 * @param checkpoint where the last checkpoint's record begins
 * @param minRecovery how far the WAL must be replayed before the data are consistent
 * @param maxConnections of the last primary. A standby needs at least as many
 */
record ControlData(long systemId, WalPosition checkpoint, WalPosition minRecovery, int maxConnections) {

    static final int FILE_BYTES = 8192;

    static ControlData parse(List<String> lines) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (String line : lines) {
            if (line.contains("CRC checksum does not match")) {
                throw new DamagedException("pg_control fails its checksum");
            }
            String[] parts = line.split(":", 2);
            values.put(parts[0], parts[parts.length - 1].strip());
        }
        try {
            return new ControlData(Long.parseUnsignedLong(values.get("Database system identifier")),
                    position(values, "Latest checkpoint's TimeLineID", "Latest checkpoint location"),
                    position(values, "Min recovery ending loc's timeline", "Minimum recovery ending location"),
                    Integer.parseInt(values.get("max_connections setting")));
        } catch (NumberFormatException e) {
            throw new IOException("the output of pg_controldata has an unknown form: " + Programs.quote(lines), e);
        }
    }

    /** The WAL has a record on this timeline, and perhaps on later ones. */
    int timeline() {
        return Math.max(checkpoint.timeline(), minRecovery.timeline());
    }

    private static WalPosition position(Map<String, String> values, String timeline, String lsn) {
        return new WalPosition(Integer.parseInt(values.get(timeline)), History.parseLsn(values.getOrDefault(lsn, "")));
    }
}
