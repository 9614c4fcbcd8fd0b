/** The formats of container images: references, manifests, configurations and archives. */
package io.lazuli.packing.image;
