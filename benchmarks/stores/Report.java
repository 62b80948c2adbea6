import module java.base;

/** Prints the tables for the results file in the first argument. Writes the chart to the file in the second argument, if there is one. */
void main(String[] arguments) {
  String file = arguments[0];
  try {
    Results results = Results.read(Path.of(file));
    new Tables(results).print();
    if (arguments.length > 1) {
      file = arguments[1];
      Files.writeString(Path.of(file), Chart.of(results));
    }
  } catch (IOException | IllegalArgumentException failure) {
    System.err.println(file + ": " + failure);
    System.exit(1);
  }
}
