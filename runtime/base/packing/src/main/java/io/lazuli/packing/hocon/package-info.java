/** Works out what Typesafe Config would spend on a text, before the library sees it. */
package io.lazuli.packing.hocon;
