package io.lazuli.database.model;

/** A primary, as its standbys and backups reach it. The password is that of {@link Definition#ADMIN}. */
public record Upstream(ServerAddress address, int timeline, String password) {

    @Override
    public String toString() {
        return address.node() + " on timeline " + timeline;
    }
}
