/**
 * Writes the data folders of a new cluster that begins with keys. A {@link io.flotilla.convert.image.ClusterImage}
 * describes the cluster, and {@link io.flotilla.convert.image.ImageWriter} writes it. This package does not know where
 * an image comes from.
 */
package io.flotilla.convert.image;
