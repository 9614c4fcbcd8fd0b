package io.lazuli.packing;

/**
 * The roles of a folder.
 *
 * @param origin the file from which they come
 * @param serviceConf its text, or what stands for it
 * @param summary what completes "Found ..." for people
 */
public record FoundRoles(String origin, String serviceConf, String summary) {}
