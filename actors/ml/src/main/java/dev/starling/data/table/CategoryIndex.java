package dev.starling.data.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Different words with a number for each, from 0 in the order in which they come, found without
 * making a string of what is looked up. Used by one thread while it grows.
 */
final class CategoryIndex {
  private static final int NOWHERE = -1;

  private final int most;
  private final List<String> words = new ArrayList<>();
  private int[] slots = new int[64];
  private long[] counts = new long[16];
  private long[] lines = new long[16];
  private boolean overflown;

  /**
   * @param most words that it takes; what comes after them is only noted
   */
  CategoryIndex(int most) {
    this.most = most;
    Arrays.fill(slots, NOWHERE);
  }

  static CategoryIndex of(List<String> words) {
    CategoryIndex table = new CategoryIndex(words.size());
    words.forEach(word -> table.add(word.toCharArray(), 0, word.length(), 0));
    return table;
  }

  /** Counts a word that stands in {@code line}. */
  void add(char[] text, int from, int to, long line) {
    int slot = slotOf(text, from, to);
    int index = slots[slot];
    if (index == NOWHERE) {
      if (words.size() == most) {
        overflown = true;
        return;
      }
      index = words.size();
      slots[slot] = index;
      words.add(new String(text, from, to - from));
      makeRoom(index);
      lines[index] = line;
    }
    counts[index]++;
  }

  /** The number of a word, or −1 for one that is not there. */
  int find(char[] text, int from, int to) {
    return slots[slotOf(text, from, to)];
  }

  /** Whether there were more words than it takes. */
  boolean isOverflown() {
    return overflown;
  }

  int size() {
    return words.size();
  }

  String word(int index) {
    return words.get(index);
  }

  List<String> words() {
    return words;
  }

  /** How often a word came. */
  long count(int index) {
    return counts[index];
  }

  /** Where it came first. */
  long line(int index) {
    return lines[index];
  }

  private void makeRoom(int index) {
    if (index == counts.length) {
      counts = Arrays.copyOf(counts, 2 * index);
      lines = Arrays.copyOf(lines, 2 * index);
    }
    if (2 * words.size() > slots.length) {
      slots = new int[2 * slots.length];
      Arrays.fill(slots, NOWHERE);
      for (int i = 0; i < words.size(); i++) {
        char[] word = words.get(i).toCharArray();
        slots[slotOf(word, 0, word.length)] = i;
      }
    }
  }

  private int slotOf(char[] text, int from, int to) {
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + text[i];
    }
    int slot = (hash ^ (hash >>> 15)) & (slots.length - 1);
    while (slots[slot] != NOWHERE && !matches(words.get(slots[slot]), text, from, to)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private static boolean matches(String word, char[] text, int from, int to) {
    if (word.length() != to - from) {
      return false;
    }
    for (int i = 0; i < word.length(); i++) {
      if (word.charAt(i) != text[from + i]) {
        return false;
      }
    }
    return true;
  }
}
