/** Translates a compose file into a {@code service.conf}, settings and mounted files. */
package io.lazuli.packing.compose;
