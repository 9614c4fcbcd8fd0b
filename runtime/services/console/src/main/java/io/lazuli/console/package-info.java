/** Serves the files of the console, which speaks only the management API. */
package io.lazuli.console;
