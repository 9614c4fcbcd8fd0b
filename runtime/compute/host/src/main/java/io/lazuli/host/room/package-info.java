/**
 * What a node has, what its programs and role hosts use, and how they are kept within their {@code resources}.
 * {@code NodeResources} is the entry. The groups of a node lie below the cgroup in which it was started:
 *
 * <pre>
 * the node's cgroup
 *  ├─ lazuli-ID-node     only with cgroup v2: the node itself, and the roles without limits
 *  ├─ lazuli-ID-roles    limited to the memory that the node offers; there only while it has a group below it
 *  │   └─ shop.web-7     one run of a program, or one role host
 *  └─ lazuli-ID-sandboxes   the same for sandboxes that need a group only for their number of processes
 * </pre>
 *
 * The ID is derived from the node's data directory. So nodes do not clash, and a node finds what it has left behind.
 */
package io.lazuli.host.room;
