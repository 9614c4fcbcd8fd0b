/** Reads a Dockerfile as Docker does, and writes one of the same meaning that every supported buildah understands. */
package io.lazuli.packing.dockerfile;
