package io.flotilla.raft.machine.layers;

/**
 * The gaps that the scans of one view use. A database passes its deleted keys on its own, and does not stop at the records of the
 * layers. So it needs gaps of its own.
 *
 * @param ofAll spans without a record
 * @param ofDatabase spans in which the database has no record, and gets none from a frozen layer
 * @param isDatabaseSettled whether no frozen layer can add to the database. Only then can a scan find gaps in it
 */
record ViewGaps(Gaps ofAll, Gaps ofDatabase, boolean isDatabaseSettled) {
  /** For a view that does not show the current records. */
  static ViewGaps ofItsOwn() {
    return new ViewGaps(new Gaps(), new Gaps(), true);
  }
}
