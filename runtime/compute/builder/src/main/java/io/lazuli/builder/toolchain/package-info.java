/** The toolchain images and package mirrors of the cloud's owner, and builds in such images. */
package io.lazuli.builder.toolchain;
