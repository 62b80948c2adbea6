/** Real nodes whose records are on disk. {@code benchmarks/disk} does the same with gigabytes and a hundred kills. */
package io.flotilla.scenarios.disk;
