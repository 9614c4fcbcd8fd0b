/** Makes a package of a folder or an archive, and finds its roles. The command line and the nodes use the same rules. */
package io.lazuli.packing;
