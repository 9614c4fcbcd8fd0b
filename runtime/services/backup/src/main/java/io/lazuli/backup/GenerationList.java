package io.lazuli.backup;

import java.util.List;

/**
 * @param generations the oldest first
 * @param unreadable a line for each manifest that is damaged or of a later format
 */
public record GenerationList(List<Generation> generations, List<String> unreadable) {}
