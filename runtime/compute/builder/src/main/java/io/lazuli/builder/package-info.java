/** Builds packages and images from their sources. */
package io.lazuli.builder;
