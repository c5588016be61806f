package dev.starling.ops.bench.child;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Child side of the line-based command protocol. Used by the child's main thread. */
public final class Orders {
  /** Prefix that distinguishes replies from anything that libraries print. */
  public static final String ANSWER = "= ";

  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private Orders() {}

  /** A command handler. */
  @FunctionalInterface
  interface Handler {
    /**
     * Executes one command.
     *
     * @param words the command line, split at spaces
     * @return the reply, one line
     */
    String execute(List<String> words) throws Exception;
  }

  /** Prints the greeting, then replies to each line of standard input until EOF. */
  static void take(String greeting, Handler handler) throws Exception {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    answer(greeting);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      answer(handler.execute(List.of(line.split(" "))));
    }
  }

  /** Returns a reply that holds a record, or an array of records, as JSON. */
  public static String encode(Object value) {
    return JSON.valueToTree(value).toString();
  }

  /** Parses a reply from {@link #encode}. */
  public static <T> T decode(String reply, Class<T> type) {
    return JSON.readValue(reply, type);
  }

  /** Sends one reply to the parent. */
  public static void answer(String text) {
    System.out.println(ANSWER + text);
    System.out.flush();
  }
}
