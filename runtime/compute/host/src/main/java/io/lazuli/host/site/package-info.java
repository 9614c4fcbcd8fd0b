/** The built-in web role that serves the files of a package. It needs only the JDK, as all that runs in a role host. */
package io.lazuli.host.site;
