package io.flotilla.persistence.segment;

/**
 * A part of a segment that begins and ends with a frame of one persistence id. Frames of other ids may lie between.
 *
 * @param ownBytes the size of the id's frames
 */
record Stretch(Segment segment, int start, int end, int ownBytes, long lastSequenceNr) {
  static Stretch ofFrame(Segment segment, int start, int length, long lastSequenceNr) {
    return new Stretch(segment, start, start + length, length, lastSequenceNr);
  }
}
