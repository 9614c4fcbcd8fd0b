/** Brings the callers of {@code run -i} and {@code exec} together with the programs of a node. It starts no process itself. */
package io.lazuli.host.session;
