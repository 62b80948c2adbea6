/**
 * The file store, as jobs see it. Tasks use {@link io.flotilla.mapreduce.objects.TaskObjects}, and the coordinator uses
 * {@link io.flotilla.mapreduce.objects.JobObjects}. Only {@link io.flotilla.mapreduce.objects.NodeObjects} may use the
 * store's classes, because a child does not have them.
 */
package io.flotilla.mapreduce.objects;
