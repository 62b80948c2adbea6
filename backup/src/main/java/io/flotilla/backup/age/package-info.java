/**
 * Encryption in the format of <a href="https://age-encryption.org/v1">age</a>, so that other programs can open a backup.
 * The library Jagged has all cryptography. {@code AgeKey} encrypts and decrypts streams, and {@code AgeRanges} reads parts of
 * a file. Only the command line has the library.
 */
package io.flotilla.backup.age;
