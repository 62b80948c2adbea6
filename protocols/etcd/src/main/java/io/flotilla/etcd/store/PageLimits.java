package io.flotilla.etcd.store;

/**
 * How much one query or one step of the sweep does. Commands wait meanwhile. Only the simulation lowers these limits.
 *
 * @param pageBytes a larger entry gets a page of its own
 * @param visits the keys or changes that a page looks at, whether it returns them or not
 */
public record PageLimits(int pageBytes, int visits) {
  public static final PageLimits USUAL = new PageLimits(256 * 1024, 4096);
}
