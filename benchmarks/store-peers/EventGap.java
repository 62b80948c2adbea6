/** Prints the longest time between two events in milliseconds. The arguments are a node's URL and the seconds to watch. */
void main(String[] arguments) throws Exception {
  Queue<Long> nanos = new ConcurrentLinkedQueue<>();
  try (Streams streams = new Streams()) {
    streams.ofFlotilla(URI.create(arguments[0]), "prefix=", () -> nanos.add(System.nanoTime()));
    Thread.sleep(Duration.ofSeconds(Long.parseLong(arguments[1])));
  }
  IO.println(nanos.stream().gather(Gatherers.windowSliding(2)).mapToLong(two -> two.getLast() - two.getFirst()).max().orElseThrow() / 1_000_000);
}
