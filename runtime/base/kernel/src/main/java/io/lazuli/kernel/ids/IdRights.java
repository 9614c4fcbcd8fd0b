package io.lazuli.kernel.ids;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What decides whether a process can map subordinate ids. */
record IdRights(
        String user, long uid, long gid, SubordinateIds subuid, SubordinateIds subgid, boolean hasNewuidmap,
        boolean noNewPrivileges) {

    IdMap users() {
        return mapOf(subuid, uid);
    }

    IdMap groups() {
        return mapOf(subgid, gid);
    }

    private IdMap mapOf(SubordinateIds file, long own) {
        IdMap map = file.mapOf(user, uid, own);
        return uid == 0 && map.subordinate().isEmpty() ? new IdMap(own, List.of(SubordinateIds.OF_ROOT)) : map;
    }

    /** All that is missing, with the remedies. */
    Optional<String> problem() {
        List<String> steps = new ArrayList<>();
        if (!hasNewuidmap) {
            steps.add("install the package uidmap");
        }
        String options = (users().subordinate().isEmpty() ? " --add-subuids " + subuid.freeRange(List.of(uid)) : "")
                + (groups().subordinate().isEmpty() ? " --add-subgids " + subgid.freeRange(List.of(gid)) : "");
        if (!options.isEmpty()) {
            steps.add("run 'sudo usermod" + options + " " + user + "'");
        }
        if (noNewPrivileges) {
            steps.add("if its unit has NoNewPrivileges=yes, replace that by Environment=LAZULI_NO_NEW_PRIVILEGES=yes");
        }
        return uid == 0 || steps.isEmpty() ? Optional.empty() : Optional.of("the node has no subordinate ids; "
                + String.join("; ", steps) + "; then stop the node and start it again");
    }
}
