/**
 * The namespace: the state machine that has all names, pieces and chunks. It knows no disk, network or clock.
 *
 * <p>Begin with {@link io.flotilla.files.namespace.NamespaceCommand}. {@code Chunks} has the rules that make copying and deleting safe,
 * {@code Names} the tree of keys, and {@code Buckets} and {@code Uploads} the commands that join the two, as do
 * {@code Appends}, {@code Renames} and {@code Snapshots}. A command checks everything before it changes anything, so a refused one has no effect.
 *
 * <p>The stored types {@code NamespaceCommand}, {@code NamespaceQuery}, {@code NamespaceReply} and {@code TableSnapshot} have released names. They have nothing
 * to do with the tables of the key-value store.
 */
package io.flotilla.files.namespace;
