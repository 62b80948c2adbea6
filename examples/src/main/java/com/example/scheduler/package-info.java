/** A scheduler that runs in one process at a time, with a lease, an election, a guarded batch and a followed configuration. */
package com.example.scheduler;
