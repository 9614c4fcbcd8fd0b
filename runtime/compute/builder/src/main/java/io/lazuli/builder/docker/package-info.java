/** Builds Dockerfiles with buildah in a container. Pulls and the store stay outside, and all that comes out is the tenant's. */
package io.lazuli.builder.docker;
