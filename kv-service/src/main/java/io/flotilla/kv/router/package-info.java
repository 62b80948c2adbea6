/** Former names of classes, so that older programs keep working. New programs use {@link io.flotilla.kv.client}. */
package io.flotilla.kv.router;
