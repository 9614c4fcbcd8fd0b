/** Executes builds on a compute node: their files, processes, limits and caches. */
package io.lazuli.builder.work;
