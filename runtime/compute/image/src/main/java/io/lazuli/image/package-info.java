/** Pulls container images, and stores their blobs once for the cloud. */
package io.lazuli.image;
