/** Gives each sandbox a network of its own. {@code DESIGN.md} of this module tells how. */
package io.lazuli.network;
