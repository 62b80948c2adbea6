/** Two data nodes and a witness as real processes. {@code Links} stands between them, to record their messages and to cut a link. */
package io.flotilla.scenarios.witness;
