/**
 * The routes of MapReduce jobs. Start at {@link io.flotilla.http.jobs.JobRoutes}.
 */
package io.flotilla.http.jobs;
