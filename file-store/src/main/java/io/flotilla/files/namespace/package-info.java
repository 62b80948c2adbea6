/**
 * The namespace: the state machine that has all names, pieces and chunks. It knows no disk, network or clock.
 *
 * <p>Begin with {@link io.flotilla.files.namespace.NamespaceCommand}. {@code Chunks} has the rules that make copying and deleting safe,
 * {@code Names} the tree of keys, and {@code Buckets} and {@code Uploads} the commands that join the two, as do
 * {@code Appends}, {@code Renames} and {@code Snapshots}. A command checks everything before it changes anything, so a refused one has no effect.
 *
 * <p>The stored types {@code NamespaceCommand}, {@code NamespaceQuery}, {@code NamespaceReply} and {@code TableSnapshot} have released names. They have nothing
 * to do with the tables of the key-value store.
 *
 * <p>Object keys form a tree: an entry's key is its folder's id plus one segment of the object key. So a rename changes one entry. A snapshot
 * copies the entries into a hidden folder, by default at most 5,000 per heartbeat, and links that folder at the end. Old versions and delete
 * markers have a second such tree (decision 0112).
 *
 * <p>Three rules make commands harmless even if they arrive late:
 * <ol>
 *   <li>A command may name or pin a piece only if the piece is live, or its chunk is open. So a sealed chunk never gains live pieces.
 *   <li>A piece that loses its last name is pinned for a minute. Running requests renew the pins of their pieces.
 *   <li>A sealed chunk without live pieces leaves the namespace.
 * </ol>
 */
package io.flotilla.files.namespace;
