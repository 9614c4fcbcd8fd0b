/** The subordinate user and group ids of Linux, which the node runs images with and the command line arranges. */
package io.lazuli.kernel.ids;
