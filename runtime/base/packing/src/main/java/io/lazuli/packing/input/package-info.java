/** Tells the readers of a thread whose input they read: the tenant that is charged, and whether it is stored already. */
package io.lazuli.packing.input;
