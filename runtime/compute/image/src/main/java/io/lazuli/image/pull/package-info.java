/** Pulls images from registries for a caller, and keeps the owner's list of registries. */
package io.lazuli.image.pull;
