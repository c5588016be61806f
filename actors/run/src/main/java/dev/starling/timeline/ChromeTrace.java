package dev.starling.timeline;

import tools.jackson.core.io.JsonStringEncoder;

/**
 * Formats a trace in Chrome's trace event format, which Perfetto opens: a header, one event per
 * line, and a trailer that closes the JSON. Times are in microseconds with three decimals.
 *
 * @param process the process id, which distinguishes the traces of several processes
 * @param text the output buffer
 * @see <a href="https://perfetto.dev/docs/getting-started/other-formats">Perfetto on the format</a>
 */
record ChromeTrace(long process, StringBuilder text) {
  /** The prefix of the line that ends the event list. */
  static final String END_OF_EVENTS = "]";

  private static final int NS_PER_US = 1_000;

  /** The pseudo-thread that shows gaps; above all real thread numbers. */
  private static final int GAPS = 1 << 30;

  void head(String processName) {
    text.append("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n");
    name("process_name", 0, processName);
    thread(GAPS, "not in this file");
  }

  void thread(int thread, String threadName) {
    text.append(",\n");
    name("thread_name", thread, threadName);
    text.append(",\n{\"name\":\"thread_sort_index\",\"ph\":\"M\"");
    place(thread);
    text.append(",\"args\":{\"sort_index\":").append(thread).append("}}");
  }

  void span(int thread, long what, long fromNs, long untilNs) {
    Occupation occupation = Span.occupation(what);
    int learner = Span.learner(what);
    int peer = Span.peer(what);
    text.append(",\n{\"name\":\"").append(occupation.label());
    // Perfetto picks a colour from the name, ignoring its digits.
    if (learner != Span.NOBODY) {
      text.append(' ').append(learner);
    }
    if (peer != Span.NOBODY) {
      text.append(occupation == Occupation.SEND ? " to " : " from ").append(peer);
    }
    text.append("\",\"ph\":\"X\"");
    place(thread);
    text.append(",\"ts\":");
    micros(fromNs);
    text.append(",\"dur\":");
    micros(untilNs - fromNs);
    if (learner != Span.NOBODY) {
      text.append(",\"args\":{\"learner\":").append(learner);
      if (peer != Span.NOBODY) {
        text.append(",\"peer\":").append(peer);
      }
      text.append('}');
    }
    text.append('}');
  }

  /** Writes a gap in which {@code leftOut} spans, over all threads, were dropped. */
  void gap(long fromNs, long untilNs, long leftOut) {
    text.append(",\n{\"name\":\"left out\",\"ph\":\"X\"");
    place(GAPS);
    text.append(",\"ts\":");
    micros(fromNs);
    text.append(",\"dur\":");
    micros(Math.max(0, untilNs - fromNs));
    text.append(",\"args\":{\"spans\":").append(leftOut).append("}}");
  }

  /**
   * Writes the trailer. It never gets shorter as the counts grow, so it fully overwrites the
   * previous one.
   */
  void tail(long spans, long leftOut) {
    text.append("\n").append(END_OF_EVENTS).append(",\"otherData\":{\"spans\":").append(spans);
    text.append(",\"left_out\":").append(leftOut).append("}}\n");
  }

  private void name(String kind, int thread, String name) {
    text.append("{\"name\":\"").append(kind).append("\",\"ph\":\"M\"");
    place(thread);
    text.append(",\"args\":{\"name\":\"");
    JsonStringEncoder.getInstance().quoteAsString(name, text);
    text.append("\"}}");
  }

  /**
   * Writes pid and tid. The tid is offset by 1, because Perfetto treats thread 0 as a CPU's idle
   * thread.
   */
  private void place(int thread) {
    text.append(",\"pid\":").append(process).append(",\"tid\":").append(thread + 1);
  }

  private void micros(long ns) {
    text.append(ns / NS_PER_US).append('.');
    int rest = (int) (ns % NS_PER_US);
    text.append(rest / 100).append(rest / 10 % 10).append(rest % 10);
  }
}
