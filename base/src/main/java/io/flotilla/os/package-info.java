/**
 * The edge to the operating system: the character set of arguments, standard output that can fail, paths as people type
 * them, private folders, files that survive a power cut, the limit of open files, and a folder from which
 * native libraries can be loaded.
 */
package io.flotilla.os;
