/** Decides how a source is built. Nothing here runs a program. */
package io.lazuli.packing.recipe;
