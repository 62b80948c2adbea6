/** What a backup has, for people and for programs. {@code Parts} has the names of the parts. */
package io.flotilla.backup.contents;
