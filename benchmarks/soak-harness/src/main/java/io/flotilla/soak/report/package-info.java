/** Turns a {@link io.flotilla.soak.report.Run} into one HTML page without outside resources, and its picture. */
package io.flotilla.soak.report;
