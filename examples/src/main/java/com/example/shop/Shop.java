package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaException;
import io.flotilla.client.NotAppliedException;

/** Sells from a stock that never becomes negative. A repeated order is sold once, also after a crash. */
public final class Shop {
  private final Flotilla store;

  public Shop(Flotilla store) {
    this.store = store;
  }

  /**
   * Sells one item, and returns the receipt. After an unknown outcome, call it again with the same order.
   *
   * @throws NotAppliedException with the reason {@code REFUSED} if the article is sold out
   */
  public String sell(String order, String article) {
    byte[] receipt = store.transactOnce("orders/" + order, tx -> {
      long left = tx.getText("stock/" + article).map(String::strip).map(Long::parseLong).orElse(0L) - 1;
      if (left < 0) {
        return tx.refuse(article + " is sold out");
      }
      tx.put("stock/" + article, Long.toString(left));
      return (order + ": one " + article + ", " + left + " left").getBytes(UTF_8);
    });
    return new String(receipt, UTF_8);
  }

  public static void main(String[] arguments) {
    if (arguments.length != 3) {
      System.err.println("usage: Shop URL[,URL...] ORDER ARTICLE");
      System.exit(2);
    }
    try (Flotilla store = Flotilla.at(arguments[0].split(",", -1)).connect()) {
      System.out.println(new Shop(store).sell(arguments[1], arguments[2]));
    } catch (FlotillaException | IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }
}
