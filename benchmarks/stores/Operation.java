import module java.base;

/** PUT and GET use many keys in turn. ADD increments a single key. */
enum Operation {
  PUT, GET, ADD;

  static Operation named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  String title() {
    return this == ADD ? "add" : name();
  }
}
