/**
 * One measurement that benchmarks/thin-client wants from a client. The process reads one order from each line of its input, and answers
 * with a line of JSON, or with "again" if the servers were not ready. It lives for the whole run, so its code is compiled only once.
 *
 * @param url the server that gets the load
 */
record Order(Operation operation, int outstanding, long warmUpMillis, long durationMillis, String url) {
  enum Operation { PUT, GET }

  interface Handler {
    void measure(Order order) throws Exception;
  }

  /** Ends the process after the last order or after a failure. Otherwise the threads of a client library would keep it alive. */
  static void serve(Handler handler) {
    try {
      for (String line = IO.readln(); line != null; line = IO.readln()) {
        handler.measure(parse(line));
      }
      System.exit(0);
    } catch (Throwable failure) {
      failure.printStackTrace();
      System.exit(1);
    }
  }

  private static Order parse(String line) {
    String[] words = line.split(" ");
    return new Order(Operation.valueOf(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2]),
        Long.parseLong(words[3]), words[4]);
  }
}
