package io.lazuli.service.blobs;

/**
 * Where devices mount containers by WebDAV. Edge nodes provide it.
 *
 * @param url without a path
 * @param problem why this node takes no passwords, then a semicolon and the remedy; empty if it takes them
 */
public record DriveAddress(String url, String problem) {}
