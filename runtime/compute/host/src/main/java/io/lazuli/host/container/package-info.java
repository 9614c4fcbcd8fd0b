/**
 * Runs images with runc. {@code ProgramRun} has the life cycle, as for any program.
 *
 * <pre>
 * node ─ unshare ─ sh ─┬─ runc run ─────── the program, as pid 1 of the container
 *                      └─ sh ─ runc exec ─ a health check
 *        └─ root of the IdSpace ────────┘  └─ a user namespace below, with only the image's ids
 * </pre>
 *
 * All are in the run's network and cgroup. The first shell is pid 1 of an outer pid namespace, and has the run's mounts.
 */
package io.lazuli.host.container;
