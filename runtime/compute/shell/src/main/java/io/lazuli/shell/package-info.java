/** Connects terminals to runs and instances. */
package io.lazuli.shell;
