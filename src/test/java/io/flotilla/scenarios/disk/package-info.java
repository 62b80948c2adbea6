/** Real nodes whose records are on disk. */
package io.flotilla.scenarios.disk;
