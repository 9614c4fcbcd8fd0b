package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Limits a node's transfers in one direction. One project gets at most half of the places. Any thread. */
final class TransferPlaces {

    private final int maxTransfers;
    private final List<String> projects = new ArrayList<>();

    TransferPlaces(int maxTransfers) {
        this.maxTransfers = maxTransfers;
    }

    /** @throws ApiException if no place is free for the project */
    synchronized void take(String project) {
        if (Collections.frequency(projects, project) >= maxTransfers / 2) {
            throw ApiException.busy("this project has too many transfers of volumes under way");
        }
        if (projects.size() >= maxTransfers) {
            throw ApiException.busy("this node has too many transfers of volumes under way");
        }
        projects.add(project);
    }

    synchronized void release(String project) {
        projects.remove(project);
    }
}
