/**
 * {@code flotilla mr}: submits MapReduce jobs and shows their progress. Start at {@code MapReduceCommand}.
 */
package io.flotilla.cli.jobs;
