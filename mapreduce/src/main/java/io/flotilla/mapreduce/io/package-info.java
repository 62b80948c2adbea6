/**
 * The input and output of jobs. {@link io.flotilla.mapreduce.io.FileJobPlanner} divides the input into splits.
 * {@link io.flotilla.mapreduce.io.RecordReader}s read them. {@link io.flotilla.mapreduce.io.RecordOutput} writes the results of one task, and
 * {@link io.flotilla.mapreduce.io.JobOutput} manages the output of the whole job. Input and output are files that all nodes can access, objects
 * of the file store, or records of the store. {@link io.flotilla.mapreduce.io.RecordStore} gives access to the store.
 */
package io.flotilla.mapreduce.io;
