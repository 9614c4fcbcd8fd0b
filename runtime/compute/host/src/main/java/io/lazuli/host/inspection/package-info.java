/**
 * Finds what {@code diff} and {@code deploy} warn of in the files of a package. It loads no class and resolves no configuration.
 *
 * <p>{@link io.lazuli.host.inspection.StoredTypeChanges} compares the events and states of two packages.
 * {@link io.lazuli.host.inspection.UnusedFiles} names the files that only an actor system of the role's own would use.
 */
package io.lazuli.host.inspection;
